// An execution's page: its attempts, request, response, lease and explanation.
import { html, useState } from '../standalone.module.js';
import { ActionButton, CopyButton } from '../components/controls.js';
import { facts, muted } from '../components/data.js';
import { confirmAction, toast } from '../components/dialogs.js';
import { loaded, Page, Panel } from '../components/page.js';
import { Status } from '../components/status.js';
import { DependencyGraph } from '../jobs/dependency-graph.js';
import { loadExplanation } from '../jobs/explain.js';
import { get, post } from '../lib/api.js';
import { dateTime, relative } from '../lib/format.js';
import { executionPath, jobLink, jobPath } from '../lib/links.js';
import { useData } from '../lib/use-data.js';
import { AttemptDetails, AttemptTimeline } from './attempts.js';
import { describeWait } from './execution-table.js';
import { loadLeases } from './leases.js';
import { confirmRedelivery } from './redelivery.js';

const REFRESH_SECONDS = 3;

/** @type {(id: string, at: string) => Promise<{execution: Api.ExecutionDetails, lease?: Api.Lease}>} */
async function load(id, at) {
  const execution = await get(executionPath(id, at));
  const leases = execution.state === 'running' ? await loadLeases({ job: id }) : [];
  return { execution, lease: leases.find(lease => lease.webhook_id === execution.webhook_id) };
}

/** @param {PageProps} props */
export function ExecutionPage({ route: { rest: [id, at = ''] }, can }) {
  const source = useData(() => load(id, at), [id, at], REFRESH_SECONDS);
  const [selected, setSelected] = useState(/** @type {number|null} */ (null));
  const content = loaded(source, ({ execution, lease }) => {
    const index = Math.min(selected ?? Infinity, execution.attempts.length - 1);
    return html`
      <${Summary} execution=${execution} />
      <div class="columns main-last">
        <div class="stack">
          <${Panel} title="Timeline">
            <${AttemptTimeline} execution=${execution} lease=${lease} selected=${index} onSelect=${setSelected} />
          <//>
          <${ExplanationPanel} execution=${execution} />
        </div>
        <${AttemptDetails} execution=${execution} attempt=${execution.attempts[index]} lease=${lease} />
      </div>
      <${DependencyGraph} id=${id} scheduledAt=${execution.scheduled_at} />`;
  });
  const actions = source.data && html`
    <${Actions} execution=${source.data.execution} can=${can} onChange=${source.reload} />`;
  return html`
    <${Page} title="Execution of ${id}" parent=${['Executions', '#/executions']} actions=${actions}>${content}<//>`;
}

/** @param {{execution: Api.ExecutionDetails}} props */
function Summary({ execution }) {
  const { job_id: id, webhook_id: webhookId, scheduled_at: scheduledAt } = execution;
  const note = describeWait(execution) ?? execution.reason;
  return html`
    <div class="panel"><div class="body summary">${facts([
      ['State', html`<${Status} of=${execution.state} /> ${note && html`<bdi class="muted">${note}</bdi>`}`],
      ['Job', html`<a href=${jobLink(id)}>${id}</a>`],
      ['webhook-id', html`<code>${webhookId}</code><${CopyButton} text=${webhookId} label="the webhook-id" />`],
      ['Scheduled time', html`${dateTime(scheduledAt, undefined, true)} ${muted(relative(scheduledAt))}`],
    ])}</div></div>`;
}

/** @param {{execution: Api.ExecutionDetails, can: Rights, onChange: () => void}} props */
function Actions({ execution, can, onChange }) {
  const { job_id: id, state, outcome } = execution;
  const retry = async () => {
    await post(`${jobPath(id)}/retry`).finally(onChange);
    toast('The retry was started.');
  };
  const repeat = () => confirmRedelivery(execution, onChange);
  const cancel = () => confirmAction({
    title: 'Cancel this execution?',
    text: 'It makes no further attempts. A recurring job continues on its schedule.',
    inputs: [{ label: 'Reason (optional)' }],
    action: 'Cancel execution',
    run: async reason => {
      await post(`${executionPath(id, execution.scheduled_at)}/cancel`, reason.trim() ? { reason } : {})
        .finally(onChange);
      toast('The execution was cancelled.');
    },
  });
  return html`
    ${can.trigger && state === 'retrying' && html`<${ActionButton} class="first" run=${retry}>Retry now<//>`}
    ${can.trigger && outcome && html`<${ActionButton} run=${repeat}>Redeliver<//>`}
    ${can.write && !outcome && state !== 'scheduled' && html`
      <${ActionButton} class="danger" run=${cancel}>Cancel execution<//>`}`;
}

/** @type {(text: string) => string} the server writes times in UTC, but the rest of the page uses the browser's zone */
const inLocalTime = text =>
  text.replace(/\b\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z/g, at => dateTime(at, undefined, true));

/** @param {{execution: Api.ExecutionDetails}} props */
function ExplanationPanel({ execution: { job_id: id, scheduled_at: at, state, attempts, outcome } }) {
  const source = useData(() => loadExplanation(id, at), [id, at, state, attempts.length], outcome ? 0 : 10);
  return html`
    <${Panel} title="Explanation">
      ${loaded(source, ({ summary, reasons }) => html`
        <ul class="reasons">
          ${(reasons.length > 0 ? reasons : [{ text: summary }]).map(({ text }) => html`<li>${inLocalTime(text)}</li>`)}
        </ul>`)}
    <//>`;
}
