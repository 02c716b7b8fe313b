// Charts of the statistics that the server keeps about executions.
import { html } from '../standalone.module.js';
import { BarChart, legend } from '../components/chart.js';
import { Tabs } from '../components/controls.js';
import { statusLabel } from '../components/status.js';
import { count, dateTime, elapsed, percent, period, plural } from '../lib/format.js';
import { query } from '../lib/links.js';

/**
 * @import { Bar } from '../components/chart.js'
 * @typedef {Api.Statistics['total']} Counts
 */

const RANGES = [['1h', '1 hour'], ['6h', '6 hours'], ['24h', '24 hours'], ['7d', '7 days'], ['30d', '30 days']];

/** @param {{value: string, onChange: (range: string) => void}} props */
export const RangeTabs = props => html`<${Tabs} label="Time range" options=${RANGES} ...${props} />`;

/** @type {(counts: Counts) => number} */
export const finishedCount = ({ outcomes }) => Object.values(outcomes).reduce((sum, value) => sum + value, 0);

/** @type {(counts: Counts) => number} skipped and cancelled executions are neither failures nor successes */
const failedCount = ({ outcomes }) => outcomes.failed + outcomes.timeout + outcomes.missed + outcomes.unknown;

/** @type {(counts: Counts) => string} */
export function successRate(counts) {
  const total = counts.outcomes.completed + failedCount(counts);
  return total > 0 ? percent(counts.outcomes.completed / total) : '–';
}

/**
 * @param {object} props
 * @param {Api.Statistics} props.stats
 * @param {string} props.title
 * @param {View} props.summary
 * @param {(counts: Counts) => Bar} props.barOf
 * @param {Filter} [props.filter] makes each bar a link to its executions
 * @param {(value: number) => string} [props.format]
 */
function StatsChart({ stats, title, summary, barOf, filter, format }) {
  const bars = stats.buckets.map((bucket, i) => {
    const bar = barOf(bucket);
    const [from, to] = [i, i + 1].map(steps => new Date(Date.parse(stats.from) + steps * stats.step_ms).toISOString());
    const href = filter && bar.value > 0 ? `#/executions${query({ ...filter, from, to })}` : undefined;
    return { ...bar, href, text: `${dateTime(from)}: ${bar.text}` };
  });
  return html`
    <div>
      <div class="row chart-title"><h3 class="grow">${title}</h3>${summary}</div>
      <${BarChart} bars=${bars} label=${title} from=${new Date(stats.from)} to=${new Date(stats.to)} format=${format} />
    </div>`;
}

/** @type {(counts: Counts) => Bar} */
const attemptsBar = ({ calls, failed_calls: failed }) =>
  ({ value: calls, failed, text: `${plural(calls, 'attempt')}, ${count(failed)} failed` });

/** @type {(counts: Counts) => Bar} */
const outcomeBar = counts => ({
  value: counts.outcomes.completed + failedCount(counts),
  failed: failedCount(counts),
  upper: finishedCount(counts),
  text: Object.entries(counts.outcomes).filter(([, total]) => total > 0)
    .map(([outcome, total]) => `${count(total)} ${statusLabel(outcome).toLowerCase()}`).join(', ') || 'none',
});

/** @type {(mean?: number, max?: number) => Bar} */
const timeBar = (mean, max = 0) => mean === undefined
  ? { value: 0, text: 'no attempts' }
  : { value: mean, upper: max, text: `mean ${elapsed(mean)}, max ${elapsed(max)}` };

/** @type {(stats: Api.Statistics) => string} */
const stepOf = ({ step_ms: ms }) => period(ms < 3_600_000 ? `PT${ms / 60_000}M` : `PT${ms / 3_600_000}H`);

/** @param {{stats: Api.Statistics, filter?: Filter}} props */
export const AttemptsChart = ({ stats, filter = {} }) => html`
  <${StatsChart} stats=${stats} title="Attempts per ${stepOf(stats)}" barOf=${attemptsBar} filter=${filter}
    summary=${legend(['bar', 'Succeeded'], ['failed', 'Failed'])} />`;

/** @param {{stats: Api.Statistics, filter: Filter}} props */
export const OutcomeChart = ({ stats, filter }) => html`
  <${StatsChart} stats=${stats} title="Success rate: ${successRate(stats.total)}" barOf=${outcomeBar} filter=${filter}
    summary=${legend(
      ['bar', `${count(stats.total.outcomes.completed)} completed`],
      ['failed', `${count(failedCount(stats.total))} failed`])} />`;

/** @type {(counts: Counts) => Bar} in percent */
function failureRateBar({ calls, failed_calls: failed }) {
  const rate = calls > 0 ? failed / calls : 0;
  return { value: rate * 100, failed: rate * 100, text: `${percent(rate)} of ${plural(calls, 'attempt')}` };
}

/** @param {{stats: Api.Statistics, filter: Filter}} props */
export const FailureRateChart = ({ stats, filter }) => html`
  <${StatsChart} stats=${stats} title="Failure rate" barOf=${failureRateBar} format=${value => percent(value / 100)}
    filter=${{ ...filter, status: 'failed,timeout,retrying' }}
    summary=${legend(['failed', failureRateBar(stats.total).text])} />`;

/** @type {(stats: Api.Statistics, title: string, barOf: (counts: Counts) => Bar) => View} */
function timeChart(stats, title, barOf) {
  const { value: mean, upper: max = 0 } = barOf(stats.total);
  return html`
    <${StatsChart} stats=${stats} title=${title} barOf=${barOf} format=${elapsed}
      summary=${stats.total.calls > 0
        && legend(['bar', `Mean ${elapsed(mean)}`], ['upper', `Max ${elapsed(max)}`])} />`;
}

/** @param {{stats: Api.Statistics}} props */
export const DurationChart = ({ stats }) =>
  timeChart(stats, 'Duration', counts => timeBar(counts.response_time_mean_ms, counts.response_time_max_ms));

/** @param {{stats: Api.Statistics}} props */
export const QueueWaitChart = ({ stats }) =>
  timeChart(stats, 'Queue wait', counts => timeBar(counts.queue_wait_mean_ms, counts.queue_wait_max_ms));
