// An execution's page: its steps, attempts, lease and explanation.
import { html, useState } from '../standalone.module.js';
import { ActionButton, CopyButton } from '../components/controls.js';
import { facts, muted } from '../components/data.js';
import { confirmAction, toast } from '../components/dialogs.js';
import { titleOf } from '../components/job-summary.js';
import { loaded, Page, Panel } from '../components/page.js';
import { Status } from '../components/status.js';
import { DependencyGraph } from '../jobs/dependency-graph.js';
import { loadExplanation } from '../jobs/explain.js';
import { post } from '../lib/api.js';
import { dateTime, inLocalTime, readableLimits, relative } from '../lib/format.js';
import { executionPath, jobLink, jobPath, query, queuePath } from '../lib/links.js';
import { useData } from '../lib/use-data.js';
import { AttemptDetails, AttemptTimeline } from './attempts.js';
import { loadExecution, loadSteps } from './execution-api.js';
import { describeWait } from './execution-table.js';
import { LeasePanel, loadLeases } from './leases.js';
import {
  childRepairLabel, confirmChildRepair, confirmRedelivery, confirmRestart, repairableChildren,
} from './redelivery.js';
import { childCount, confirmEvent, ParentNotice, StepsPanel } from './steps.js';

const REFRESH_SECONDS = 3;

/**
 * @param {string} id
 * @param {string} at
 */
async function load(id, at) {
  const latest = await loadExecution(id, at);
  const { execution } = latest;
  const [leases, steps] = await Promise.all([
    execution.state === 'running' ? loadLeases({ job: id }) : [],
    execution.input ? loadSteps(executionPath(id, at)) : [],
  ]);
  return { latest, execution, steps, lease: leases.find(lease => lease.execution_id === execution.execution_id) };
}

/** @param {PageProps} props */
export function ExecutionPage({ route: { rest: [id, at = ''] }, can }) {
  const source = useData(() => load(id, at), [id, at], REFRESH_SECONDS);
  const [selected, setSelected] = useState(/** @type {number|null} */ (null));
  const content = loaded(source, ({ latest, execution, steps, lease }) => {
    const index = Math.min(selected ?? Infinity, execution.attempts.length - 1);
    return html`
      <${Summary} execution=${execution} />
      ${execution.parent && html`<${ParentNotice} parent=${execution.parent} />`}
      ${steps.length > 0 && html`<${StepsPanel} execution=${execution} steps=${steps} />`}
      <div class="columns main-wide">
        <div class="stack">
          ${lease && html`<${LeasePanel} lease=${lease} log=${execution.log} />`}
          <${AttemptDetails} latest=${latest} index=${index} />
        </div>
        <div class="stack">
          <${Panel} title="Timeline">
            <${AttemptTimeline} execution=${execution} lease=${lease} selected=${index} onSelect=${setSelected} />
          <//>
          <${ExplanationPanel} execution=${execution} />
        </div>
      </div>
      <${DependencyGraph} id=${id} scheduledAt=${execution.scheduled_at} />`;
  });
  const actions = source.data && html`
    <${Actions} execution=${source.data.execution} steps=${source.data.steps} can=${can} onChange=${source.reload} />`;
  const name = titleOf({ id, handler: source.data?.execution.input?.handler });
  return html`
    <${Page} title="Execution of ${name}" parent=${['Executions', '#/executions']} actions=${actions}>${content}<//>`;
}

/** @param {{execution: Api.ExecutionDetails}} props */
function Summary({ execution }) {
  const { job_id: id, execution_id: executionId, scheduled_at: scheduledAt, input } = execution;
  const note = describeWait(execution) ?? readableLimits(execution.reason);
  return html`
    <div class="panel"><div class="body summary">${facts([
      ['State', html`<${Status} of=${execution.state} /> ${note && html`<bdi class="muted">${note}</bdi>`}`],
      ['Job', html`<a href=${jobLink(id)}>${id}</a>`],
      ['Handler', input && html`
        <a href="#/handlers${query({ queue: input.queue, handler: input.handler })}">${input.handler}</a>`],
      ['Queue', input?.queue && html`<a href="#${queuePath(input.queue)}">${input.queue}</a>`],
      ['Execution ID', html`
        <code>${executionId}</code><${CopyButton} text=${executionId} label="the execution ID" />`],
      ['Scheduled time', html`${dateTime(scheduledAt, undefined, true)}<div>${muted(relative(scheduledAt))}</div>`],
    ])}</div></div>`;
}

/** @param {{execution: Api.ExecutionDetails, steps: Api.Step[], can: Rights, onChange: () => void}} props */
function Actions({ execution, steps, can, onChange }) {
  const { job_id: id, state, outcome } = execution;
  const openWaits = outcome ? [] : steps.filter(step => !step.done);
  const isSleeping = execution.waiting_for === 'sleep'
    || (Boolean(execution.resumes_at) && openWaits.some(step => step.kind === 'sleep'));
  const event = openWaits.findLast(step => step.kind === 'event');
  const failedChildren = repairableChildren(execution, steps);
  const hasFailed = outcome && outcome !== 'completed';
  const openChildren = steps.reduce((sum, step) => sum + (step.done ? 0 : step.open ?? 0), 0);
  const retry = async () => {
    await post(`${jobPath(id)}/retry`).finally(onChange);
    toast(isSleeping ? 'The sleep was ended.' : 'The retry was started.');
  };
  const wake = () => confirmAction({
    title: 'End the sleep now?',
    text: 'The handler continues early. This ends all sleeps of all of the job\'s executions.',
    action: 'End sleep',
    run: retry,
  });
  const repeat = () => confirmRedelivery(execution, onChange);
  const repair = () => confirmChildRepair(execution, failedChildren, onChange);
  const cancel = () => confirmAction({
    title: 'Cancel this execution?',
    text: 'It makes no further attempts. A recurring job continues on its schedule.'
      + (openChildren > 0 ? ` This also cancels ${childCount(openChildren, 'open ')}.` : ''),
    risky: true,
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
    ${can.trigger && event && html`
      <${ActionButton} run=${() => confirmEvent(execution, event.name, onChange)}>Send event<//>`}
    ${can.trigger && isSleeping && html`<${ActionButton} run=${wake}>End sleep<//>`}
    ${can.trigger && failedChildren > 0 && html`
      <${ActionButton} class="first" run=${repair}>${childRepairLabel(failedChildren)}<//>`}
    ${can.trigger && outcome && failedChildren === 0 && (hasFailed || steps.length === 0) && html`
      <${ActionButton} class=${hasFailed && outcome !== 'skipped' ? 'first' : ''} run=${repeat}>Redeliver<//>`}
    ${can.trigger && outcome && steps.length > 0 && html`
      <${ActionButton} run=${() => confirmRestart(execution, steps.length, onChange)}>Restart<//>`}
    ${can.write && !outcome && state !== 'scheduled' && html`
      <${ActionButton} class="danger" run=${cancel}>Cancel execution<//>`}`;
}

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
