// Finds what dependent schedules wait for. The API calls them healthy while a predecessor runs or is paused.
import { get } from '../lib/api.js';
import { jobPath } from '../lib/links.js';
import { pathOf } from '../lib/namespace.js';

const MAX_PAUSED_JOBS = 500;

/**
 * @typedef {object} Dependency
 * @property {string} [run] the scheduled time of the newest run
 * @property {Api.GraphJob} [node] the job's state in that run
 * @property {string} [paused] the ID of the nearest predecessor that is paused
 */

/** @type {(job: Api.Job, graph: Api.JobGraph, paused: Api.Job[]) => string|undefined} */
function nearestPaused(job, graph, paused) {
  const ids = new Set(paused.filter(each => each.namespace === job.namespace).map(each => each.id));
  const predecessors = new Map(graph.jobs.map(each => [each.id, each.after]));
  const upstream = new Set(job.after);
  for (const id of upstream) {
    for (const predecessor of predecessors.get(id) ?? []) {
      upstream.add(predecessor);
    }
  }
  return [...upstream].find(id => ids.has(id));
}

/** @type {(jobs: Api.Job[]) => Promise<(job: Api.Job) => Promise<Dependency>>} loads each graph only once */
export async function dependencyLoader(jobs) {
  /** @type {Api.Job[]} */
  const paused = jobs.some(job => job.after)
    ? (await get(`/jobs?status=paused&type=recurring&limit=${MAX_PAUSED_JOBS}`)).jobs
    : [];
  /** @type {{namespace?: string, graph: Api.JobGraph}[]} */
  const loaded = [];
  /** @type {(job: Api.Job) => Promise<Dependency>} */
  const load = async job => {
    /** @param {Api.JobGraph} graph */
    const nodeIn = graph => graph.jobs.find(each => each.id === job.id);
    /** @type {Api.JobGraph} */
    const graph = loaded.find(each => each.namespace === job.namespace && nodeIn(each.graph))?.graph
      ?? await get(pathOf(job, `${jobPath(job.id)}/graph`));
    loaded.push({ namespace: job.namespace, graph });
    return { run: graph.scheduled_at, node: nodeIn(graph), paused: nearestPaused(job, graph, paused) };
  };
  /** @type {Promise<Dependency>} */
  let previous = Promise.resolve({});
  return async job => {
    if (!job.after) {
      return {};
    }
    previous = previous.then(() => load(job), () => load(job));
    return previous;
  };
}
