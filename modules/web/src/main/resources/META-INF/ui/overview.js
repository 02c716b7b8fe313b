// The Overview page: cluster health, recent calls, backlogs and failures.
import { html } from './standalone.module.js';
import { ApiError, get, query } from './api.js';
import { BarChart } from './chart.js';
import { Executions } from './executions.js';
import { count, elapsed, plural, relative, timeOfDay } from './format.js';
import { ALL, currentNamespace, isAll, link, linkOf } from './namespace.js';
import { loadRecentlyUndelivered, UndeliveredWarning } from './notifications.js';
import { Empty, Loaded, NamespaceCell, NamespaceHeader, Page, Panel, Tile } from './parts.js';
import { useData } from './use-data.js';

const MINUTE_MS = 60_000;
const CHART_MINUTES = 60;

/** @type {(health: object) => {bad: boolean, text: string}} */
function describeHealth({ status, node_id: node, leader, trouble, waiting_for: waitingFor }) {
  if (trouble || waitingFor) {
    return { bad: true, text: trouble || `Node ${node} is waiting: ${waitingFor}` };
  }
  return status === 'ok'
    ? { bad: false, text: `Node ${node} is healthy.${leader ? ` The cluster's leader is ${leader}.` : ''}` }
    : { bad: true, text: `Node ${node} is not ready.` };
}

/** @type {(activity: object) => import('./chart.js').Bar[]} */
function minuteBars(activity) {
  const byMinute = new Map(activity.minutes.map(each => [Date.parse(each.at) / MINUTE_MS, each]));
  const first = Math.floor(Date.now() / MINUTE_MS) - CHART_MINUTES + 1;
  return Array.from({ length: CHART_MINUTES }, (_, i) => {
    const { calls = 0, failed = 0 } = byMinute.get(first + i) || {};
    const time = new Date((first + i) * MINUTE_MS).toLocaleTimeString(undefined, { timeStyle: 'short' });
    return { value: calls, failed, text: `${time}: ${plural(calls, 'call')}, ${count(failed)} failed` };
  });
}

/** @type {(filter: object) => Promise<number>} */
const countJobs = filter => get(`/jobs${query({ ...filter, limit: 1 })}`).then(page => page.total ?? page.matches);

/** Returns the response of GET /health, which has status 503 on an unhealthy node. */
export const loadHealth = () => get('/health').catch(error => {
  if (error instanceof ApiError) {
    return { ...error.problem, status: 'unhealthy' };
  }
  throw error;
});

/** @param {import('./app.js').Permissions} can */
async function load(can) {
  // The server keeps totals by status for a whole namespace. Everything else has to be counted.
  const [health, { queues }, { executions }, pending, paused, retrying, undelivered, statistics] = await Promise.all([
    loadHealth(),
    get('/queues?limit=1000'),
    get('/executions?limit=5'),
    countJobs({ status: 'pending', count: !can.all }),
    countJobs({ status: 'paused', count: !can.all }),
    countJobs({ retrying: true, count: true }),
    loadRecentlyUndelivered(),
    can.overview ? get('/activity') : get(`/namespaces/${encodeURIComponent(currentNamespace())}`),
  ]);
  return { health, queues, executions, counts: { pending, paused, retrying }, undelivered, statistics };
}

/** @param {import('./app.js').PageProps} props */
export function Overview({ can }) {
  const source = useData(() => load(can), [can.overview], 5);
  const content = ({ health, queues, executions, counts, undelivered, statistics }) => {
    const { bad, text } = describeHealth(health);
    const backlogs = html`<${Backlogs} queues=${queues} />`;
    return html`
      ${!source.error && html`<div class="notice live ${bad ? 'bad' : ''}">${text}</div>`}
      <${UndeliveredWarning} jobs=${undelivered} />
      ${can.overview
        ? html`<${Activity} activity=${statistics} counts=${counts} health=${health}>${backlogs}<//>`
        : html`<${Usage} namespace=${statistics} counts=${counts} can=${can} />${backlogs}`}
      <${Panel} title="Latest failures" flush actions=${html`<a href="#/failures">All failures</a>`}>
        <${Executions} executions=${executions} empty="No failed executions." />
      <//>`;
  };
  const actions = can.write && !isAll() && html`<a class="button first" href="#/jobs/new">New job</a>`;
  return html`<${Page} title="Overview" actions=${actions}><${Loaded} source=${source} render=${content} /><//>`;
}

/** @param {{pending: number, paused: number, retrying: number}} counts */
const JobTiles = ({ pending, paused, retrying }) => html`
  <${Tile} value=${pending} label="Pending jobs" href="#/jobs?status=pending" />
  <${Tile} value=${retrying} label="Retrying jobs" bad=${retrying > 0} href="#/jobs?retrying=true" />
  <${Tile} value=${paused} label="Paused jobs" href="#/jobs?status=paused" />`;

/** Replaces the call statistics for a single namespace, and for a key that is restricted to some jobs. */
function Usage({ namespace: { jobs, max_jobs: limit }, counts, can }) {
  return html`
    <div class="tiles">
      <${JobTiles} ...${counts} />
      <${Tile} value=${jobs} label=${limit ? `Stored jobs (limit ${count(limit)})` : 'Stored jobs'}
        bad=${jobs >= limit} href="#/jobs" />
    </div>
    ${can.cluster && html`
      <small>Call statistics are cluster-wide. See <a href=${link(ALL, '#/now')}>all namespaces</a>.</small>`}`;
}

function Activity({ activity, counts, health, children }) {
  const sum = field => activity.minutes.reduce((total, minute) => total + minute[field], 0);
  const latest = activity.minutes.at(-1);
  const from = new Date(Date.now() - CHART_MINUTES * MINUTE_MS);
  const restarted = new Date(activity.since) > from;
  const note = restarted && html`<small>Since this node started at ${timeOfDay(activity.since)}</small>`;
  return html`
    <div class="tiles">
      <${Tile} value=${sum('calls')} label=${restarted ? 'Calls since start' : 'Calls, last hour'} />
      <${Tile} value=${sum('failed')} label="Failed calls" bad=${sum('failed') > 0} href="#/failures" />
      <${Tile} value=${latest ? elapsed(latest.lateness_p99_ms) : '–'} label="Lateness, p99" />
      <${Tile} value=${health.executions?.in_flight ?? 0} label="In flight, this node" />
      <${JobTiles} ...${counts} />
    </div>
    <${Panel} title="Calls per minute" actions=${note}>
      <${BarChart} bars=${minuteBars(activity)} label="Calls per minute in the last hour" from=${from}
        to=${new Date()} />
    <//>
    <div class="columns"><${Receivers} hosts=${activity.hosts} />${children}</div>`;
}

/** @param {{hosts: object[]}} props */
const Receivers = ({ hosts }) => html`
  <${Panel} title="Receivers" flush>
    ${hosts.length === 0 ? html`<${Empty}>No recent calls.<//>` : html`
      <div class="scroll"><table>
        <thead><tr>
          <th>Host</th><th class="number">Calls</th><th class="number">Failed</th><th class="number">Mean time</th>
        </tr></thead>
        <tbody>${hosts.map(each => html`
          <tr>
            <td>
              <div class="main">${each.host || 'Other hosts'}</div>
              ${each.last_error && html`<div class="sub">${each.last_error}</div>`}
            </td>
            <td class="number">${count(each.calls)}</td>
            <td class="number">${count(each.failed)}</td>
            <td class="number">${elapsed(each.response_time_ms)}</td>
          </tr>`)}</tbody>
      </table></div>`}
  <//>`;

/** @param {{queues: object[]}} props */
function Backlogs({ queues }) {
  const blocked = queues.filter(queue => queue.waiting > 0 || queue.paused || queue.held_until);
  return html`
    <${Panel} title="Queue backlogs" flush>
      ${blocked.length === 0 ? html`<${Empty}>No queue has a backlog.<//>` : html`
        <div class="scroll"><table>
          <thead><tr><${NamespaceHeader} /><th>Queue</th><th class="number">Waiting</th><th>Oldest</th></tr></thead>
          <tbody>${blocked.map(queue => html`
            <tr>
              <${NamespaceCell} of=${queue} />
              <td>
                <a class="main" href=${linkOf(queue, `#/queues${query({ name: queue.name })}`)}>${queue.name}</a>
                ${queue.paused && html`<div class="state warn">Paused</div>`}
              </td>
              <td class="number">${count(queue.waiting)}</td>
              <td>${queue.waiting_since && relative(queue.waiting_since)}</td>
            </tr>`)}</tbody>
        </table></div>`}
    <//>`;
}
