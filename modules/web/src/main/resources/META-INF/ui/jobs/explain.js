// Explains why a job did or didn't run at a given time.
import { html, useState } from '../standalone.module.js';
import { Panel } from '../components/page.js';
import { instantOf, invalidTimeMessage, TimeInput } from '../components/time-input.js';
import { get } from '../lib/api.js';
import { dateTime } from '../lib/format.js';
import { jobPath, query } from '../lib/links.js';

/** @param {{explanation: Api.Explanation}} props the summary already contains the main reasons */
const Explanation = ({ explanation: { summary, reasons } }) => html`
  <p>${summary}</p>
  <ul class="reasons">
    ${reasons.filter(({ text }) => !summary.includes(text)).map(({ text }) => html`<li>${text}</li>`)}
  </ul>`;

/** @type {(id: string, at: string) => Promise<Api.Explanation>} */
export const loadExplanation = (id, at) => get(`${jobPath(id)}/explain${query({ at })}`);

/** @param {{id: string, zone: string}} props */
export function Explain({ id, zone }) {
  const [time, setTime] = useState({ local: '', pass: 0 });
  const [{ explanation, error }, setResult] =
    useState(/** @type {{explanation?: Api.Explanation, error?: Error}} */ ({}));
  /** @param {Event} event */
  const submit = async event => {
    event.preventDefault();
    const instant = instantOf(time, zone);
    setResult(instant
      ? await loadExplanation(id, instant.toISOString())
        .then(each => ({ explanation: each }), each => ({ error: each }))
      : { error: new Error(invalidTimeMessage(time, zone)) });
  };
  /** @type {(label: string, due?: Api.DueInstant) => View} */
  const neighbor = (label, due) => due && `${label} scheduled time: ${dateTime(due.scheduled_at, zone, true)}. `;
  return html`
    <${Panel} title="Why did it run, or not run?" actions=${html`<small>${zone}</small>`}>
      <form class="row" onSubmit=${submit}>
        <${TimeInput} aria-label="Time to explain" required value=${time} zone=${zone} onChange=${setTime} />
        <button>Explain</button>
      </form>
      <div role="status">
        ${error && html`<p class="wrong">${error.message}</p>`}
        ${explanation && html`
          <${Explanation} explanation=${explanation} />
          <p class="muted">${neighbor('Previous', explanation.before)}${neighbor('Next', explanation.after)}</p>`}
      </div>
    <//>`;
}
