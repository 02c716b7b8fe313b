// The Overview page: health, statistics, backlogs and failures.
import { html } from '../standalone.module.js';
import { LoadedCalendarWarnings } from '../calendars/calendar-warnings.js';
import { namespaceColumn, relativeTime, table, Tile } from '../components/data.js';
import { Empty, loaded, Page, Panel } from '../components/page.js';
import { emptyText, useExcerpt } from '../components/paging.js';
import { FAILURES } from '../components/status.js';
import { ExecutionTable } from '../executions/execution-table.js';
import { AttemptsChart, DurationChart, RangeTabs, successBasis, successRate } from '../charts/stats-charts.js';
import { StateTiles } from '../executions/state-counts.js';
import { HandlerTable } from '../handlers/handler-stats.js';
import { loadRecentlyUndelivered, UndeliveredWarning } from '../jobs/notifications.js';
import { get } from '../lib/api.js';
import { count, elapsed, percent, plural } from '../lib/format.js';
import { attemptsLink, filterOf, namespacePath, query, queuePath } from '../lib/links.js';
import { currentNamespace, isAll, linkOf } from '../lib/namespace.js';
import { useData } from '../lib/use-data.js';
import { missingWorkers, NO_VISIBLE_QUEUES, QueueHold, retryingCount, stateCount } from '../queues/queue-parts.js';
import { UnhealthySchedules } from '../schedules/schedule-count.js';
import { FirstSteps } from './first-steps.js';
import { HealthNotice, loadHealth } from './health.js';

const MAX_HANDLERS = 6;
const MAX_STUCK_QUEUES = 3;
const MAX_FAILURES = 5;
/** The server stops counting matches here. */
const MAX_MATCHES = 10_000;

/** @type {(filter: Record<string, unknown>) => Promise<{value: number, prefix: string}>} */
async function countJobs(filter) {
  const { total, matches, matches_complete: isComplete = true } = await get(`/jobs${query({ ...filter, limit: 1 })}`);
  const isExact = total !== undefined || (isComplete && matches < MAX_MATCHES);
  return { value: total ?? matches, prefix: isExact ? '' : 'At least ' };
}

/** @param {Rights} can */
async function load(can) {
  // The server keeps totals by status for a whole namespace. Everything else has to be counted.
  const [health, cluster, queueList, total, pending, paused, undelivered, scope] = await Promise.all([
    loadHealth(),
    can.cluster ? get('/debug/cluster') : undefined,
    get('/queues?limit=1000&explain=true'),
    countJobs({ count: !can.all }),
    countJobs({ status: 'pending', count: !can.all }),
    countJobs({ status: 'paused', count: !can.all }),
    loadRecentlyUndelivered(),
    can.overview ? get('/activity') : isAll() ? null : get(namespacePath(currentNamespace())),
  ]);
  const { queues, next_cursor: moreQueues } = queueList;
  return { health, cluster, queues, moreQueues, counts: { total, pending, paused }, undelivered, scope };
}

/** @param {PageProps} props */
export function OverviewPage({ route, user, can }) {
  const source = useData(() => load(can), [can.overview], 5);
  const [{ range = '1h' }, setFilter] = filterOf(route, ['range']);
  const canCreate = can.write && !isAll();
  const content = loaded(source, ({ health, cluster, queues, moreQueues, counts, undelivered, scope }) => {
    const banner = !source.error && html`<${HealthNotice} health=${health} cluster=${cluster} />`;
    if (counts.total.value === 0 && canCreate && can.all) {
      return html`${banner}<${FirstSteps} user=${user} />`;
    }
    const limit = scope?.max_jobs;
    const backlogs = html`<${Backlogs} queues=${queues} hasMore=${Boolean(moreQueues)} seesAll=${can.all} />`;
    return html`
      <div class="row totals">
        <div class="grow">${banner}</div>
        <a class=${counts.total.value >= limit ? 'failing' : ''} href="#/jobs">
          ${counts.total.prefix}${plural(counts.total.value, 'stored job')}${limit ? ` (limit ${count(limit)})` : ''}
        </a>
        <a href="#/jobs?status=pending">${counts.pending.prefix}${count(counts.pending.value)} pending</a>
        <a href="#/jobs?status=paused">${counts.paused.prefix}${count(counts.paused.value)} paused</a>
      </div>
      <${UnhealthySchedules} />
      <${UndeliveredWarning} jobs=${undelivered} />
      <${StuckQueues} queues=${queues} />
      <${LoadedCalendarWarnings} />
      <${StateTiles} since=${range} minWaiting=${totalWaiting(queues)} />
      ${can.all && html`<${Statistics} range=${range} onRangeChange=${each => setFilter({ range: each })} />`}
      <${HandlerTable} filter=${{ range }} limit=${MAX_HANDLERS} />
      ${can.overview && scope.hosts.length > 0
        ? html`<div class="columns"><${Receivers} hosts=${scope.hosts} />${backlogs}</div>`
        : backlogs}
      <${LatestFailures} />`;
  });
  const actions = canCreate && html`<a class="button first" href="#/jobs/new">New job</a>`;
  return html`<${Page} title="Overview" actions=${actions}>${content}<//>`;
}

/** @type {(queues: Api.Queue[]) => number} */
const totalWaiting = queues => queues.reduce((sum, queue) => sum + queue.waiting, 0);

function LatestFailures() {
  const filter = { status: FAILURES.join() };
  const source = useExcerpt('/executions', 'executions', filter, MAX_FAILURES);
  return html`
    <${Panel} title="Latest failures" flush
      actions=${html`<a href="#/executions${query(filter)}">All failures</a>`}>
      ${loaded(source, list => html`
        <${ExecutionTable} executions=${list.items} empty=${emptyText(list, 'No failed executions.')} />`)}
    <//>`;
}

/** @param {{range: string, onRangeChange: (range: string) => void}} props */
function Statistics({ range, onRangeChange }) {
  /** @type {Source<Api.Statistics>} */
  const source = useData(() => get(`/executions/stats${query({ range })}`), [range], range === '1h' ? 5 : 30);
  return html`
    <${Panel} title="Activity" actions=${html`<${RangeTabs} value=${range} onChange=${onRangeChange} />`}>
      ${loaded(source, stats => {
        const { calls, failed_calls: failed, lateness_p99_ms: lateness, queue_wait_p99_ms: wait } = stats.total;
        return html`
          <div class="tiles bare">
            <${Tile} value=${calls} label="Attempts" />
            <${Tile} value=${failed} label="Failed attempts" bad=${failed > 0} href=${attemptsLink({ since: range })}
              note=${calls > 0 && `${percent(failed / calls)} of attempts`} />
            <${Tile} value=${successRate(stats.total)} label="Successful executions" note=${successBasis(stats.total)}
              href="#/executions${query({ status: 'finished', since: range })}" />
            <${Tile} value=${lateness === undefined ? '–' : elapsed(lateness)} label="Lateness, p99" />
            ${wait !== undefined && html`<${Tile} value=${elapsed(wait)} label="Queue wait, p99" />`}
          </div>
          <div class="columns">
            <${AttemptsChart} stats=${stats} /><${DurationChart} stats=${stats} />
          </div>`;
      })}
    <//>`;
}

/** @param {{queues: Api.Queue[]}} props */
function StuckQueues({ queues }) {
  const lines = queues.flatMap(queue => missingWorkers(queue).slice(0, 1).map(({ text }) => html`
    <div><a href=${linkOf(queue, `#${queuePath(queue.name)}`)}>Queue ${queue.name}</a>: ${text}.</div>`));
  const shown = lines.slice(0, MAX_STUCK_QUEUES);
  const more = queues.flatMap(missingWorkers).length - shown.length;
  return shown.length > 0 && html`
    <div class="notice warn">
      ${shown}${more > 0 && html`<a href="#/workers">${plural(more, 'more handler')} without a worker</a>`}
    </div>`;
}

/** @param {{hosts: Api.ActivityHost[]}} props */
const Receivers = ({ hosts }) => html`
  <${Panel} title="Receivers" flush actions=${html`<small>Last hour, or since a restart</small>`}>
    ${table(hosts, [
      {
        label: 'Host',
        class: 'lead',
        cell: each => html`
          <div class="main">${each.host || 'Other hosts'}</div>
          ${each.last_error && html`<div class="sub">${each.last_error}</div>`}`,
      },
      { label: 'Calls', class: 'number', cell: each => count(each.calls) },
      {
        label: 'Failed',
        class: 'number',
        cell: ({ host, failed }) => failed === 0 ? '0' : html`
          <a class="failing" href=${attemptsLink({ since: '1h', contains: host.replace(/:(80|443)$/, '') })}>
            ${count(failed)}
          </a>`,
      },
      { label: 'Mean time', class: 'number', cell: each => elapsed(each.response_time_ms) },
    ])}
  <//>`;

/** @param {{queues: Api.Queue[], hasMore: boolean, seesAll: boolean}} props */
function Backlogs({ queues, hasMore, seesAll }) {
  const blocked = queues.filter(queue => queue.waiting > 0 || queue.retrying || queue.paused || queue.held_until);
  const none = seesAll
    ? `${hasMore ? 'None of these queues' : 'No queue'} has a backlog.`
    : queues.length > 0 ? 'None of your key\'s queues has a backlog.' : NO_VISIBLE_QUEUES;
  const scope = hasMore && html`<a href="#/queues">Only the first ${plural(queues.length, 'queue')}</a>`;
  return html`
    <${Panel} title="Queue backlogs" flush actions=${scope}>
      ${blocked.length === 0 ? html`<${Empty}>${none}<//>` : table(blocked, [
        {
          label: 'Queue',
          class: 'lead',
          cell: queue => html`
            <a class="main" href=${linkOf(queue, `#${queuePath(queue.name)}`)}>${queue.name}</a>
            <${QueueHold} queue=${queue} />`,
        },
        namespaceColumn(),
        { label: 'Retrying', class: 'number', cell: retryingCount },
        { label: 'Waiting', class: 'number', cell: queue => stateCount(queue, 'queued', queue.waiting) },
        { label: 'Oldest', class: 'time', cell: queue => queue.waiting_since && relativeTime(queue.waiting_since) },
      ])}
    <//>`;
}
