// The jobs that a job depends on or that depend on it, with the live state of each in one run.
import { html, useState } from '../standalone.module.js';
import { Tabs } from '../components/controls.js';
import { table } from '../components/data.js';
import { loaded, Panel } from '../components/page.js';
import { Status, statusColor, statusLabel } from '../components/status.js';
import { describeWait } from '../executions/execution-table.js';
import { find, get } from '../lib/api.js';
import { count, dateTime } from '../lib/format.js';
import { executionLink, executionPath, jobLink, jobPath, query } from '../lib/links.js';
import { useData } from '../lib/use-data.js';
import { layOutGraph, NODE_HEIGHT, NODE_WIDTH } from './graph-layout.js';

const REFRESH_SECONDS = 3;
const MAX_NAME_CHARS = 17;
const MAX_LISTED_IDS = 5;
const MAX_CHECKED_JOBS = 20;

/** @type {(ids?: readonly string[]) => string} */
export const listIds = (ids = []) => ids.slice(0, MAX_LISTED_IDS).join(', ')
  + (ids.length > MAX_LISTED_IDS ? ` and ${count(ids.length - MAX_LISTED_IDS)} more` : '');

/** @type {(job: Api.GraphJob) => string} */
const detailOf = job => job.waiting_for?.length ? `Waiting for ${listIds(job.waiting_for)}` : job.reason ?? '';

/** @type {(job: Api.GraphJob) => string} the job's execution in this run, or the job if it has none yet */
const hrefOf = job => job.scheduled_at && !['idle', 'waiting', 'scheduled'].includes(job.state)
  ? executionLink(job.id, job.scheduled_at)
  : jobLink(job.id);

/** @type {(job: Api.GraphJob) => Promise<Api.GraphJob>} */
async function withWait(job) {
  /** @type {Api.ExecutionDetails|null} */
  const execution = job.scheduled_at ? await find(executionPath(job.id, job.scheduled_at)) : null;
  return execution?.state === 'waiting' ? { ...job, state: 'waiting', reason: describeWait(execution) } : job;
}

/**
 * The API's graph calls a due execution running, even if a delivery pause or a lack of capacity holds it back.
 * @type {(id: string, scheduledAt?: string) => Promise<Api.JobGraph>}
 */
async function loadGraph(id, scheduledAt) {
  /** @type {Api.JobGraph} */
  const graph = await get(`${jobPath(id)}/graph${query({ scheduled_at: scheduledAt })}`);
  const running = graph.jobs.length < 2 ? [] : graph.jobs.filter(job => job.state === 'running');
  const checked = await Promise.all(running.slice(0, MAX_CHECKED_JOBS).map(withWait));
  return { ...graph, jobs: graph.jobs.map(job => checked.find(each => each.id === job.id) ?? job) };
}

/** @param {{node: import('./graph-layout.js').GraphNode, current: string}} props */
function NodeBox({ node: { x, y, jobs }, current }) {
  const [job] = jobs;
  const states = new Set(jobs.map(each => each.state));
  const state = states.size === 1 ? job.state : 'various';
  const name = [...jobs.length > 1 ? `${count(jobs.length)} more jobs` : job.name || job.id];
  const box = html`
    <g class="node ${statusColor(state)} ${job.id === current ? 'current' : ''}" transform="translate(${x} ${y})">
      <rect width=${NODE_WIDTH} height=${NODE_HEIGHT} rx="8" />
      <text x="12" y="21">${name.slice(0, MAX_NAME_CHARS).join('')}${name.length > MAX_NAME_CHARS && '…'}</text>
      <circle cx="16" cy="35" r="4" /> <text class="detail" x="26" y="39">${statusLabel(state)}</text>
    </g>`;
  const label = [`${job.name || job.id}: ${statusLabel(state)}`, detailOf(job)].filter(Boolean).join('. ');
  return jobs.length > 1 ? box : html`<a href=${hrefOf(job)} aria-label=${label}><title>${label}</title>${box}</a>`;
}

/**
 * Shows nothing for a job without dependencies.
 * @param {{id: string, scheduledAt?: string}} props by default, it shows the newest run
 */
export function DependencyGraph({ id, scheduledAt }) {
  const [view, setView] = useState('graph');
  /** @type {Source<Api.JobGraph>} */
  const source = useData(() => loadGraph(id, scheduledAt), [id, scheduledAt], REFRESH_SECONDS);
  if (!source.data || source.data.jobs.length < 2) {
    return null;
  }
  const run = source.data.scheduled_at;
  const actions = html`
    ${run && html`<small>Run of ${dateTime(run, undefined, true)}</small>`}
    <${Tabs} label="View" value=${view} options=${[['graph', 'Graph'], ['list', 'List']]} onChange=${setView} />`;
  return html`
    <${Panel} title="Dependencies" flush actions=${actions}>
      ${loaded(source, ({ jobs }) =>
        view === 'list' ? jobTable(jobs) : html`<${Drawing} jobs=${jobs} current=${id} />`)}
      ${source.data.truncated && html`<p class="note">The graph is too large to show all of its jobs.</p>`}
    <//>`;
}

/** @param {{jobs: readonly Api.GraphJob[], current: string}} props */
function Drawing({ jobs, current }) {
  const { nodes, edges, width, height } = layOutGraph(jobs, current);
  return html`
    <div class="scroll graph">
      <svg width=${width} height=${height} role="group" aria-label="Dependency graph">
        ${edges.map(path => html`<path d=${path} />`)}
        ${nodes.map(node => html`<${NodeBox} key=${node.jobs[0].id} node=${node} current=${current} />`)}
      </svg>
    </div>`;
}

/** @type {(jobs: readonly Api.GraphJob[]) => View} */
const jobTable = jobs => table(jobs, [
  { label: 'Job', class: 'lead', cell: job => html`<a class="main" href=${hrefOf(job)}>${job.name || job.id}</a>` },
  { label: 'State', cell: job => html`<${Status} of=${job.state} />` },
  { label: 'After', cell: job => listIds(job.after) },
  { label: 'Details', cell: detailOf },
], job => job.id);
