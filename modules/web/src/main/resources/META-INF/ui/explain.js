// Explains why a job did or didn't run at a given time.
import { html, useEffect, useRef, useState } from './standalone.module.js';
import { get, jobPath, query } from './api.js';
import { dateTime } from './format.js';
import { ErrorNotice, Panel } from './parts.js';
import { instantOf, invalidTimeMessage, TimeInput, timeValue } from './time-input.js';

/** @param {{id: string, zone: string, execution: {scheduled_at: string}|null}} props `execution` is a history row */
export function Explain({ id, zone, execution }) {
  const [time, setTime] = useState({ local: '', pass: 0 });
  const [{ explanation, error }, setResult] = useState({});
  const form = useRef();

  const explain = at => get(`${jobPath(id)}/explain${query({ at })}`).then(
    response => setResult({ explanation: response }),
    failure => setResult({ error: failure }));
  useEffect(() => {
    if (execution) {
      setTime(timeValue(execution.scheduled_at, zone));
      explain(execution.scheduled_at);
      form.current.scrollIntoView({ block: 'center' });
    }
  }, [execution]);
  const submit = event => {
    event.preventDefault();
    const instant = instantOf(time, zone);
    if (instant) {
      explain(instant.toISOString());
    } else {
      setResult({ error: new Error(invalidTimeMessage(time, zone)) });
    }
  };

  const neighbor = (label, due) => due && `${label} scheduled time: ${dateTime(due.scheduled_at, zone, true)}. `;
  return html`
    <${Panel} title="Why did it run, or not run?" actions=${html`<small>${zone}</small>`}>
      <form class="row" ref=${form} onSubmit=${submit}>
        <${TimeInput} label="Time to explain" value=${time} zone=${zone} onChange=${setTime} />
        <button>Explain</button>
      </form>
      ${error && html`<p><${ErrorNotice} error=${error} /></p>`}
      ${explanation && html`
        <div role="status">
          <p><b>${explanation.summary}</b></p>
          <ul class="plain">${explanation.reasons.map(reason => html`<li>${reason.text}</li>`)}</ul>
          <p class="muted">${neighbor('Previous', explanation.before)}${neighbor('Next', explanation.after)}</p>
        </div>`}
    <//>`;
}
