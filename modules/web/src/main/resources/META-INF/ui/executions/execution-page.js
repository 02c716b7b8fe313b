// An execution's page: its waterfall, attempts, lease and explanation.
import { html, useState } from '../standalone.module.js';
import { ActionButton, CopyButton } from '../components/controls.js';
import { facts, muted } from '../components/data.js';
import { confirmAction, toast } from '../components/dialogs.js';
import { retryNow } from '../components/job-controls.js';
import { titleOf } from '../components/job-summary.js';
import { loaded, Page, Panel } from '../components/page.js';
import { stateOf, Status } from '../components/status.js';
import { DependencyGraph } from '../jobs/dependency-graph.js';
import { loadExplanation } from '../jobs/explain.js';
import { get, post } from '../lib/api.js';
import { dateTime, inLocalTime, readableLimits, relative } from '../lib/format.js';
import { executionPath, jobLink, jobPath, query, queuePath } from '../lib/links.js';
import { useData } from '../lib/use-data.js';
import { Waterfall } from '../waterfall/waterfall.js';
import { AttemptDetails, traceOf } from './attempts.js';
import { awaitedOf, receivedEvents } from './calls.js';
import { loadChildren, loadExecution, loadSteps } from './execution-api.js';
import { describeWait } from './execution-table.js';
import { LeasePanel, loadLeases } from './leases.js';
import {
  childRepairLabel, confirmChildRepair, confirmRedelivery, confirmRestart, repairableChildren,
} from './redelivery.js';
import { childCount, confirmEvent, confirmWake, ParentNotice } from './steps.js';
import { loadCauses } from './wait-causes.js';

const REFRESH_SECONDS = 3;

/** @type {(outcome?: string) => string} */
function describeCancellation(outcome) {
  if (outcome === undefined) {
    return 'The execution is cancelled once its attempt ends. Until then, it may still complete.';
  }
  return outcome === 'cancelled' ? 'The execution was cancelled.'
    : `The execution ended as ${outcome} before it could be cancelled.`;
}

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
  const children = steps.some(step => step.total) ? await loadChildren(execution.execution_id) : [];
  const lease = leases.find(each => each.execution_id === execution.execution_id);
  // The details name the queue of a worker job only.
  const queue = execution.input?.queue
    ?? (execution.waiting_for === 'queue' ? (await get(jobPath(id))).queue : undefined);
  const queued = { ...execution, queue };
  return { latest, execution, steps, children, lease, wait: describeWait(queued, await loadCauses([queued])) };
}

/** @param {PageProps} props */
export function ExecutionPage({ route: { rest: [id, at = ''] }, can }) {
  const source = useData(() => load(id, at), [id, at], REFRESH_SECONDS);
  const [selected, setSelected] = useState(/** @type {number|null} */ (null));
  const content = loaded(source, ({ latest, execution, steps, children, lease, wait }) => {
    const index = Math.min(selected ?? Infinity, execution.attempts.length - 1);
    return html`
      <${Summary} execution=${execution} wait=${wait} />
      ${execution.parent && html`<${ParentNotice} parent=${execution.parent} />`}
      <${Waterfall} history=${{ execution, steps, children }} selected=${index} onSelect=${setSelected} />
      <div class="columns main-wide">
        <div class="stack">
          ${lease && html`<${LeasePanel} lease=${lease} log=${execution.log} />`}
          <${AttemptDetails} latest=${latest} index=${index} />
        </div>
        <div class="stack">
          ${execution.trace_id && html`<${Panel} title="Current trace">${traceOf(execution)}<//>`}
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

/** @param {{execution: Api.ExecutionDetails, wait?: string}} props */
function Summary({ execution, wait }) {
  const { job_id: id, execution_id: executionId, scheduled_at: scheduledAt, input } = execution;
  const note = wait ?? readableLimits(execution.reason);
  return html`
    <div class="panel"><div class="body summary">${facts([
      ['State', html`<${Status} of=${stateOf(execution)} /> ${note && html`<bdi class="muted">${note}</bdi>`}`],
      ['Job', html`<a href=${jobLink(id)}>${id}</a>`],
      ['Handler', input && html`
        <a href="#/handlers${query({ queue: input.queue, handler: input.handler })}">${input.handler}</a>`],
      ['Queue', input?.queue && html`<a href="#${queuePath(input.queue)}">${input.queue}</a>`],
      ['Execution ID', html`
        <code>${executionId}</code><${CopyButton} text=${executionId} label="the execution ID" />`],
      [execution.origin === 'triggered' ? 'Triggered' : 'Scheduled time',
        html`${dateTime(scheduledAt, undefined, true)}<div>${muted(relative(scheduledAt))}</div>`],
    ])}</div></div>`;
}

/** @param {{execution: Api.ExecutionDetails, steps: Api.Step[], can: Rights, onChange: () => void}} props */
function Actions({ execution, steps, can, onChange }) {
  const { job_id: id, state, outcome } = execution;
  const { waits: openWaits, undecided } = awaitedOf(steps, execution);
  const isSleeping = execution.waiting_for === 'sleep'
    || (Boolean(execution.resumes_at) && (undecided.length > 0 || openWaits.some(step => step.kind === 'sleep')));
  const events = openWaits.filter(step => step.kind === 'event').map(step => step.name);
  const failedChildren = repairableChildren(execution, steps);
  const hasFailed = outcome && outcome !== 'completed';
  const openChildren = steps.reduce((sum, step) => sum + (step.done ? 0 : step.open ?? 0), 0);
  const retry = async () => {
    await retryNow(id, can).finally(onChange);
    toast('The retry was started.');
  };
  const wake = () => confirmWake(execution, onChange, undecided.map(choice => choice.name));
  const send = () => confirmEvent(execution, events, receivedEvents(steps).map(event => event.name), onChange);
  const repeat = () => confirmRedelivery(execution, can, onChange);
  const repair = () => confirmChildRepair(execution, failedChildren, onChange);
  const cancel = () => confirmAction({
    title: 'Cancel this execution?',
    text: 'It makes no further attempts. A recurring job continues on its schedule.'
      + (openChildren > 0 ? ` This also cancels ${childCount(openChildren, 'open ')}.` : ''),
    risky: true,
    inputs: [{ label: 'Reason (optional)' }],
    action: 'Cancel execution',
    run: async reason => {
      const url = `${executionPath(id, execution.scheduled_at)}/cancel`;
      const { outcome } = await post(url, reason.trim() ? { reason } : {}).finally(onChange);
      toast(describeCancellation(outcome));
    },
  });
  return html`
    ${can.trigger && state === 'retrying' && html`<${ActionButton} class="first" run=${retry}>Retry now<//>`}
    ${can.trigger && events.length > 0 && html`
      <${ActionButton} run=${send}>Send event<//>`}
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
