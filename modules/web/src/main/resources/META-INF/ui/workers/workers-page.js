// The Workers page: what each worker runs and how often it fails, and the handlers that have no worker.
import { html } from '../standalone.module.js';
import { RangeTabs } from '../charts/stats-charts.js';
import { muted, namespaceColumn, relativeTime, table } from '../components/data.js';
import { FilterBar, TextFilter, withTimeRange } from '../components/filters.js';
import { Empty, ErrorNotice, loaded, Page, Panel } from '../components/page.js';
import { useExcerpt } from '../components/paging.js';
import { CountProgress, mostFrequentError, totalsBy, useCauses } from '../executions/failure-causes.js';
import { get } from '../lib/api.js';
import { count, percent, plural } from '../lib/format.js';
import { attemptsLink, filterOf, query, queuePath } from '../lib/links.js';
import { linkOf, pathOf } from '../lib/namespace.js';
import { useData } from '../lib/use-data.js';
import { missingWorkers } from '../queues/queue-parts.js';

const MAX_QUEUES = 1_000;
/** The server examines this many handlers of a queue. */
const MAX_HANDLERS = 100;
const MAX_ROWS = 200;
const MAX_TAGS = 6;
/** The successes of each worker take a search, so only those with the most failures get a share. */
const MAX_SHARES = 50;
const SHARE_REFRESH_SECONDS = 30;
/** The ranking credits each worker with this many successes, so that one failure out of one isn't the worst. */
const ASSUMED_SUCCESSES = 10;

/**
 * @import { Cause, Total } from '../executions/failure-causes.js'
 * @typedef {Partial<Api.ConnectedWorker> & {failures?: Total, counts?: Api.ExecutionCounts}} Row it has no `last_seen`
 *   if it isn't connected
 * @typedef {Map<string, Api.ExecutionCounts>} CountsByWorker
 */

/** @type {(row: {namespace?: string, worker?: string}) => string} */
const keyOf = row => `${row.namespace}/${row.worker ?? ''}`;

/** @type {(causes: Cause[], scope: Filter) => Source<CountsByWorker>} the executions of the workers that have failed */
function useWorkerCounts(causes, scope) {
  const failing = totalsBy(causes.filter(cause => cause.worker), 'worker').slice(0, MAX_SHARES);
  return useData(async show => {
    /** @type {CountsByWorker} */
    const counts = new Map();
    for (const total of failing) {
      const filter = query({ ...withTimeRange(scope), worker: total.worker });
      counts.set(keyOf(total), await get(pathOf(total, `/executions/counts${filter}`)));
      if (!show(new Map(counts))) {
        break;
      }
    }
    return counts;
  }, [scope, failing.map(keyOf).sort()], SHARE_REFRESH_SECONDS);
}

/** @type {(row: Row, assumedSuccesses?: number) => number} 0 if it isn't known */
const failedShare = ({ failures, counts }, assumedSuccesses = 0) =>
  failures && counts ? failures.count / (failures.count + counts.completed + assumedSuccesses) : 0;

/**
 * Returns the workers, beginning with the highest share of failed attempts.
 * @type {(workers: Api.ConnectedWorker[], causes: Cause[], counts: CountsByWorker|undefined, filter: Filter) => Row[]}
 */
function rowsOf(workers, causes, counts, { queue, name = '' }) {
  /** @type {Map<string, Row>} */
  const rows = new Map(workers.map(worker => [keyOf(worker), worker]));
  for (const failures of totalsBy(causes.filter(cause => cause.handler || cause.worker), 'worker')) {
    const { namespace, worker } = failures;
    const key = keyOf(failures);
    rows.set(key, { namespace, worker, ...rows.get(key), failures, counts: counts?.get(key) });
  }
  return [...rows.values()]
    .filter(row => !queue || row.failures || row.queues?.includes(queue))
    .filter(row => [row.worker, ...row.handlers ?? []].join().toLowerCase().includes(name.toLowerCase()))
    .sort((a, b) => failedShare(b, ASSUMED_SUCCESSES) - failedShare(a, ASSUMED_SUCCESSES)
      || (b.failures?.count ?? 0) - (a.failures?.count ?? 0));
}

/** @param {PageProps} props */
export function WorkersPage({ route, can }) {
  const [{ range = '1h', ...filter }, onChange] = filterOf(route, ['range', 'queue', 'name']);
  /** @type {Source<Api.ConnectedWorkers>} */
  const source = useData(() => get('/executions/workers'), [], 5);
  const scope = { since: range, queue: filter.queue };
  const causes = useCauses(scope);
  const counts = useWorkerCounts(causes.data?.items ?? [], scope);
  const isCounted = Boolean(causes.data && !causes.data.next);
  const filtering = { filter, onChange };
  const content = loaded(source, ({ workers, complete }) => {
    const rows = rowsOf(workers, causes.data?.items ?? [], counts.data, filter);
    const seesAll = complete && can.all;
    const none = Object.keys(filter).length > 0
      ? 'No connected worker matches.'
      : html`No worker is connected. Only jobs with a <code>handler</code> need one.`;
    return html`
      <div>
        ${rows.length > 0
          ? workerTable(rows.slice(0, MAX_ROWS), scope, { isCounted, seesAll })
          : html`<${Empty}>${seesAll ? none : 'No workers to show.'}<//>`}
        ${rows.length > MAX_ROWS && html`
          <p class="note">Use the filters to find the ${plural(rows.length - MAX_ROWS, 'other worker')}.</p>`}
        ${!can.all && html`
          <p class="note">Your key shows connections and missing workers only for queues that it covers entirely.</p>`}
        ${causes.data && html`<${CountProgress} causes=${causes.data} />`}
      </div>`;
  });
  const tabs = html`<${RangeTabs} value=${range} onChange=${each => onChange({ range: each })} />`;
  return html`
    <${Page} title="Workers" actions=${tabs}>
      <${FilterBar} ...${filtering}>
        <${TextFilter} name="name" label="Worker or handler" placeholder="Name" ...${filtering} />
        <${TextFilter} name="queue" label="Queue" ...${filtering} />
      <//>
      ${source.data?.complete === false && html`
        <div class="notice warn" role="status">
          Some workers or leases may be missing, because a node didn't respond or there are too many to list.
        </div>`}
      <${UnservedHandlers} queue=${filter.queue} />
      <${ErrorNotice} error=${causes.error} />
      <section class="panel" aria-label="Workers">${content}</section>
    <//>`;
}

/** @type {(row: Row, names: string[]|undefined, hashOf: (name: string) => string) => View} */
function tags(row, names = [], hashOf) {
  const links = names.map(name => html`<a class="tag" href=${linkOf(row, hashOf(name))}>${name}</a>`);
  return links.length <= MAX_TAGS ? links : html`
    ${links.slice(0, MAX_TAGS)}
    <details><summary class="sub">${count(links.length - MAX_TAGS)} more</summary>${links.slice(MAX_TAGS)}</details>`;
}

/** @type {(rows: Row[], scope: Filter, knowledge: {isCounted: boolean, seesAll: boolean}) => View} */
const workerTable = (rows, scope, { isCounted, seesAll }) => table(rows, [
  {
    label: 'Worker',
    class: 'lead',
    cell: row => html`
      ${row.worker ? html`
        <a class="main" href=${linkOf(row, `#/executions${query({ ...scope, worker: row.worker })}`)}>
          <bdi>${row.worker}</bdi>
        </a>` : html`<span class="main">Unnamed workers</span>`}
      ${row.last_seen
        ? html`<div class="sub">seen ${relativeTime(row.last_seen, 'narrow')}</div>`
        : seesAll && html`<span class="state warn">Not connected</span>`}`,
  },
  namespaceColumn(),
  { label: 'Queues', class: 'text', cell: row => tags(row, row.queues, name => `#${queuePath(name)}`) },
  {
    label: 'Handlers',
    class: 'text',
    cell: row => tags(row, row.handlers, handler => `#/handlers${query({ handler, range: scope.since })}`),
  },
  {
    label: 'Open leases',
    class: 'number',
    cell: ({ leased, worker, ...row }) => !leased ? leased ?? muted('–') : html`
      <a href=${linkOf(row, `#/executions${query({ status: 'running', worker })}`)}>${count(leased)}</a>`,
  },
  {
    label: 'Failed attempts',
    class: 'number',
    cell: ({ failures, worker }) => failures ? html`
      <a class="failing" href=${linkOf(failures, attemptsLink({ ...scope, worker }))}>
        ${count(failures.count)}${!isCounted && '+'}
      </a>
      <div class="sub">latest ${relativeTime(failures.last_at, 'narrow')}</div>` : isCounted ? '0' : muted('–'),
  },
  rows.some(row => row.failures) && {
    label: 'Failure rate',
    class: 'number',
    cell: row => row.counts
      ? `${row.counts.incomplete.includes('completed') ? 'up to ' : ''}${percent(failedShare(row))}`
      : muted('–'),
  },
  rows.some(row => row.failures)
    && { label: 'Most frequent error', class: 'text', cell: row => row.failures && mostFrequentError(row.failures) },
], keyOf);

/** @param {Api.Queue} queue its handlers that only a worker that is too busy to poll could still offer */
const unconfirmedWorkers = ({ obstacles = [], handlers = [] }) => obstacles.filter(({ code, handler }) =>
  code === 'workers_busy' && handlers.some(each => each.handler === handler && each.workers === 0));

/** @param {{queue?: string}} props */
function UnservedHandlers({ queue: wanted }) {
  /** @type {Source<import('../lib/scan.js').Scan<Api.Queue>>} */
  const { data, error } = useExcerpt('/queues', 'queues', { explain: 'true' }, MAX_QUEUES);
  const queues = (data?.items ?? []).filter(queue => !wanted || queue.name === wanted);
  const rows = queues
    .flatMap(queue => [...missingWorkers(queue), ...unconfirmedWorkers(queue)]
      .map(each => ({ ...each, namespace: queue.namespace, queue: queue.name })));
  /** @type {(row: typeof rows[number], page: string, status?: string) => string} */
  const listOf = (row, page, status) =>
    linkOf(row, `#/${page}${query({ queue: row.queue, handler: row.handler, status })}`);
  return html`
    <${ErrorNotice} error=${error} />
    ${data?.next && html`
      <p class="notice">Only the first ${plural(data.items.length, 'queue')} were checked for missing workers.</p>`}
    ${queues.some(({ handlers = [] }) => handlers.length >= MAX_HANDLERS) && html`
      <p class="notice">Only the first ${MAX_HANDLERS} handlers of each queue were checked for missing workers.</p>`}
    ${rows.length > 0 && html`
      <${Panel} title="Handlers without a worker" flush>
        ${table(rows, [
          {
            label: 'Handler',
            class: 'lead',
            cell: row => html`
              <a class="main" href=${listOf(row, 'executions', 'queued')}>${row.handler}</a>
              <span class="state ${row.code === 'no_worker' ? 'bad' : 'warn'} wrap">${row.text}</span>`,
          },
          namespaceColumn(),
          { label: 'Queue', cell: row => html`<a href=${linkOf(row, `#${queuePath(row.queue)}`)}>${row.queue}</a>` },
          { label: 'Actions', class: 'actions', cell: row => html`<a href=${listOf(row, 'jobs')}>Show jobs</a>` },
        ])}
      <//>`}`;
}
