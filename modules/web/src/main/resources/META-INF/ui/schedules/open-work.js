// Describes the work of a schedule that is due and has no outcome yet.
import { html } from '../standalone.module.js';
import { relativeTime } from '../components/data.js';
import { JobStatus, stateOf, statusColor, statusIcon, statusLabel } from '../components/status.js';
import { describeWait } from '../executions/execution-table.js';
import { causeOf } from '../executions/wait-causes.js';
import { listIds } from '../jobs/dependency-graph.js';
import { elapsed, timeOfDay } from '../lib/format.js';
import { executionLink, jobLink, query } from '../lib/links.js';
import { linkOf } from '../lib/namespace.js';

/** @import { Activity } from './schedule-activity.js' */

/** @type {(dependency: Activity['dependency']) => boolean} the newest run has begun, but hasn't reached the job */
export const isAwaitingRun = ({ run, node }) =>
  Boolean(run && Date.parse(run) <= Date.now() && ['waiting', 'scheduled'].includes(node?.state ?? ''));

/** @type {(job: Api.Job, dependency: Activity['dependency']) => string|undefined} a past time that is still to run */
export function dueTime(job, dependency) {
  const due = isAwaitingRun(dependency) ? dependency.run : job.next_due;
  return job.status !== 'paused' && due && Date.parse(due) <= Date.now() ? due : undefined;
}

/** @type {(job: Api.Job, startsAt?: string) => string} */
function describeStart(job, startsAt) {
  const cause = job.after ? ', after its delay' : job.jitter ? ', after its jitter' : '';
  return startsAt ? `Starts at ${timeOfDay(startsAt)}${cause}` : 'Waiting to start';
}

/** @type {(state: string, text: string) => View} */
const badge = (state, text) =>
  html`<span class="state wrap ${statusColor(state)}">${statusIcon(state)}<bdi>${text}</bdi></span>`;

/** @type {(job: Api.Job, href: string, status: View, due: string, more?: View) => View} */
const line = (job, href, status, due, more) => html`
  <div><a href=${linkOf(job, href)}>${status}</a></div>
  <div class="sub">Due ${relativeTime(due)}${more}</div>`;

/** @type {(job: Api.Job, execution: Api.SettledExecution, activity: Activity) => View} */
function statusOf(job, execution, { leases, causes }) {
  const state = stateOf(execution);
  if (state === 'running') {
    // A call has no lease, and its start is recorded only when it ends.
    const start = leases.find(each => each.execution_id === execution.execution_id)?.leased_at;
    return badge(state, start ? `Running for ${elapsed(Math.max(0, Date.now() - Date.parse(start)))}` : 'Running');
  }
  const cause = causeOf(execution, causes);
  if (cause) {
    return html`<span class="state wrap warn">${statusIcon(state)}<bdi>${cause}</bdi></span>`;
  }
  return (state === 'sleeping' && job.sleeping) || (state === 'retrying' && job.retrying)
    ? html`<${JobStatus} job=${job} />`
    : badge(state, (state === 'waiting' && describeWait(execution)) || statusLabel(state));
}

/** @type {(job: Api.Job, activity: Activity) => View} null if every scheduled time so far has an outcome */
export function openWork(job, activity) {
  const { open, hasMoreOpen, dependency, startsAt } = activity;
  const [oldest] = open;
  if (oldest) {
    const all = linkOf(job, `#/executions${query({ job: job.id, status: 'open' })}`);
    const more = open.length > 1 && html` · <a href=${all}>${open.length}${hasMoreOpen && '+'} open executions</a>`;
    const { scheduled_at: at } = oldest;
    return line(job, executionLink(job.id, at), statusOf(job, oldest, activity), at, more);
  }
  const awaited = dependency.node?.waiting_for;
  const due = dueTime(job, dependency);
  const text = awaited?.length ? `Waiting for ${listIds(awaited)}` : describeStart(job, startsAt);
  return due ? line(job, jobLink(job.id), badge('waiting', text), due) : null;
}
