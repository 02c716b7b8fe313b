// Finds the pauses that stop dependent schedules. The API calls those healthy, because a pause is intended.
import { get } from '../lib/api.js';
import { jobPath } from '../lib/links.js';
import { pathOf } from '../lib/namespace.js';

const MAX_PAUSED_JOBS = 500;

/** @type {(job: Api.Job, paused: Api.Job[]) => Promise<string|undefined>} */
async function nearestPaused(job, paused) {
  const ids = new Set(paused.filter(each => each.namespace === job.namespace).map(each => each.id));
  if (!job.after || ids.size === 0) {
    return undefined;
  }
  /** @type {Api.JobGraph} */
  const graph = await get(pathOf(job, `${jobPath(job.id)}/graph`));
  const predecessors = new Map(graph.jobs.map(each => [each.id, each.after]));
  const upstream = new Set(job.after);
  for (const id of upstream) {
    for (const predecessor of predecessors.get(id) ?? []) {
      upstream.add(predecessor);
    }
  }
  return [...upstream].find(id => ids.has(id));
}

/** @type {(jobs: Api.Job[]) => Promise<(string|undefined)[]>} the ID of a paused predecessor for each job */
export async function loadPausedPredecessors(jobs) {
  if (!jobs.some(job => job.after)) {
    return [];
  }
  const { jobs: paused } = await get(`/jobs?status=paused&type=recurring&limit=${MAX_PAUSED_JOBS}`);
  return Promise.all(jobs.map(job => nearestPaused(job, paused).catch(() => undefined)));
}
