// Loads what schedules have done recently, and what they are doing now.
import { loadCauses } from '../executions/wait-causes.js';
import { find, get, getIfAllowed } from '../lib/api.js';
import { executionPath, jobPath, query } from '../lib/links.js';
import { pathOf } from '../lib/namespace.js';
import { scanList } from '../lib/scan.js';
import { dueTime } from './open-work.js';
import { dependencyLoader } from './predecessors.js';

export const MAX_RUNS = 10;

/**
 * @typedef {object} Activity
 * @property {Api.Execution[]} runs the latest recorded executions, oldest first
 * @property {Api.SettledExecution[]} open oldest first. Those without an attempt can be missing from `runs`
 * @property {boolean} hasMoreOpen
 * @property {import('../executions/wait-causes.js').Causes} causes
 * @property {string} [startsAt] when a due execution starts, if a delay or jitter postpones it
 * @property {Api.Lease[]} leases
 * @property {import('./predecessors.js').Dependency} dependency
 */

/** @type {(a: {scheduled_at: string}, b: {scheduled_at: string}) => number} */
export const byTime = (a, b) => Date.parse(a.scheduled_at) - Date.parse(b.scheduled_at);

/** @type {(job: Api.Job, pending: Promise<Activity['dependency']>) => Promise<Activity>} */
async function loadActivity(job, pending) {
  const [history, { items: open, next }, dependency] = await Promise.all([
    get(pathOf(job, `${jobPath(job.id)}/executions?limit=${MAX_RUNS}`)),
    scanList(pathOf(job, '/executions'), 'executions', { job: job.id, status: 'open' }, { size: MAX_RUNS }),
    pending,
  ]);
  open.sort(byTime);
  const page = open.some(each => each.state === 'running')
    && await getIfAllowed(pathOf(job, `/leases${query({ job: job.id, limit: MAX_RUNS })}`));
  const due = open.length === 0 && !dependency.node?.waiting_for?.length && dueTime(job, dependency);
  const postponed = due && await find(pathOf(job, executionPath(job.id, due)));
  return {
    runs: history.executions.toReversed(),
    open,
    hasMoreOpen: Boolean(next),
    causes: await loadCauses(open.slice(0, 1)),
    startsAt: postponed?.next_attempt_at,
    leases: page ? page.leases : [],
    dependency,
  };
}

/** @type {(jobs: Api.Job[]) => Promise<(Activity|null)[]>} null for a job whose activity can't be loaded */
export async function loadActivities(jobs) {
  const loadDependency = await dependencyLoader(jobs);
  return Promise.all(jobs.map(job => loadActivity(job, loadDependency(job)).catch(() => null)));
}
