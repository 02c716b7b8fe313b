// Throughput, failures, durations and queue waits by queue and handler.
import { html, useState } from '../standalone.module.js';
import { namespaceColumn, table } from '../components/data.js';
import { Empty, loaded, Panel } from '../components/page.js';
import {
  AttemptsChart, BacklogChart, DurationChart, FailureRateChart, QueueWaitChart,
} from '../charts/stats-charts.js';
import { getIfAllowed } from '../lib/api.js';
import { count, elapsed, percent } from '../lib/format.js';
import { attemptsLink, query, queuePath } from '../lib/links.js';
import { linkOf } from '../lib/namespace.js';
import { useData } from '../lib/use-data.js';

/** @typedef {Api.HandlerStatistics['handlers'][number]} Row */

/** @type {[label: string, value: (row: Row) => number|undefined, format: (value: number) => string][]} */
const MEASURES = [
  ['Attempts', row => row.calls, count],
  ['Failed', row => row.failed_calls, count],
  ['Attempt failure rate', row => row.calls > 0 ? row.failed_calls / row.calls : undefined, percent],
  ['Mean duration', row => row.response_time_mean_ms, elapsed],
  ['Max duration', row => row.response_time_max_ms, elapsed],
  ['Mean queue wait', row => row.queue_wait_mean_ms, elapsed],
];

/** @type {(path: string, filter: Filter) => Source<any>} the data is null for a key that is restricted by labels */
const useStats = (path, filter) =>
  useData(() => getIfAllowed(`${path}${query(filter)}`), [filter], filter.range === '1h' ? 5 : 30);

/** @param {{filter: Filter, limit?: number}} props with a `limit`, it is an excerpt, which is hidden while empty */
export function HandlerTable({ filter, limit }) {
  /** @type {Source<Api.HandlerStatistics|null>} */
  const source = useStats('/executions/stats/handlers', filter);
  const [order, setOrder] = useState(0);
  const [, sortValue] = MEASURES[order];
  const rows = (source.data?.handlers ?? []).toSorted((a, b) => (sortValue(b) ?? 0) - (sortValue(a) ?? 0));
  if (limit && !rows.some(row => row.handler)) {
    return null;
  }
  const none = source.data ? 'No job has run in a queue in this period.' : 'Your key can\'t read these statistics.';
  const actions = html`
    ${limit && rows.length > limit ? html`<a href="#/handlers${query(filter)}">All handlers</a>` : null}
    <select aria-label="Sort handlers" value=${order} onChange=${event => setOrder(Number(event.target.value))}>
      ${MEASURES.map(([label], i) => html`<option value=${i}>By ${label.toLowerCase()}</option>`)}
    </select>`;
  return html`
    <${Panel} title="Handlers" flush actions=${rows.length > 1 && actions}>
      ${loaded(source, () => rows.length === 0 ? html`<${Empty}>${none}<//>` : rowTable(rows.slice(0, limit), filter))}
      ${!limit && rows.length > 0 && html`
        <p class="note">The times of resumable jobs are per pass, from one wait to the next.</p>`}
      ${source.data?.complete === false && html`<p class="note">Not all handlers or attempts are included.</p>`}
    <//>`;
}

/** @type {(rows: Row[], filter: Filter) => View} */
const rowTable = (rows, filter) => table(rows, [
  {
    label: 'Handler',
    class: 'lead',
    cell: row => html`
      <a class="main" href=${linkOf(row, `#/handlers${query({ ...filter, queue: row.queue, handler: row.handler })}`)}>
        ${row.handler ?? 'Webhooks'}
      </a>`,
  },
  namespaceColumn(),
  !filter.queue && {
    label: 'Queue',
    cell: row => html`<a href=${linkOf(row, `#${queuePath(row.queue)}`)}>${row.queue}</a>`,
  },
  ...MEASURES.map(([label, measure, format]) => ({
    label,
    class: 'number',
    cell: (/** @type {Row} */ row) => {
      const value = measure(row);
      if (value && /fail/i.test(label)) {
        const causes = attemptsLink({ since: filter.range, queue: row.queue, handler: row.handler });
        return html`<a class="failing" href=${linkOf(row, causes)}>${format(value)}</a>`;
      }
      return value === undefined ? '–' : format(value);
    },
  })),
], row => `${row.namespace}/${row.queue}/${row.handler}`);

/** @param {{filter: Filter, actions?: View}} props `filter` has a range, and a queue or a handler */
export function HandlerCharts({ filter, actions }) {
  /** @type {Source<Api.Statistics|null>} */
  const source = useStats('/executions/stats', filter);
  const scope = { queue: filter.queue, handler: filter.handler };
  return source.data !== null && html`
    <${Panel} title="Activity" actions=${actions}>
      ${loaded(source, stats => html`
        <${BacklogChart} stats=${stats} />
        ${stats?.total.response_time_mean_ms === undefined ? html`<${Empty}>No attempts in this period.<//>` : html`
          <div class="columns">
            <${AttemptsChart} stats=${stats} filter=${scope} /><${FailureRateChart} stats=${stats} filter=${scope} />
            <${DurationChart} stats=${stats} /><${QueueWaitChart} stats=${stats} />
          </div>`}`)}
    <//>`;
}
