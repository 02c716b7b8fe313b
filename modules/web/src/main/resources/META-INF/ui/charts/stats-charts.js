// Charts of the statistics that the server keeps about executions.
import { html } from '../standalone.module.js';
import { Tabs } from '../components/controls.js';
import { count, elapsed, percent, period, plural } from '../lib/format.js';
import { attemptsLink, query } from '../lib/links.js';
import { durationAxis, percentAxis } from './axes.js';
import { Chart, legend } from './chart.js';

/**
 * @import { Period, Series } from './chart.js'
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

/** @type {(counts: Counts) => string} what `successRate` divides */
export const successBasis = counts =>
  `${count(counts.outcomes.completed)} of ${count(counts.outcomes.completed + failedCount(counts))}, after retries`;

/** @type {(filter: Filter) => string} */
const listLink = filter => `#/executions${query(filter)}`;

/**
 * @param {object} props
 * @param {Api.Statistics} props.stats
 * @param {string} props.title
 * @param {Series[]} props.series
 * @param {Series[]} [props.summary] replaces the series in the legend
 * @param {(counts: Api.Statistics['buckets'][number]) => Period} props.periodOf
 * @param {Filter} [props.filter] makes each period a link to its executions
 * @param {(filter: Filter) => string} [props.linkTo] replaces the target of those links
 */
function StatsChart({ stats, title, series, summary = series, periodOf, filter, linkTo = listLink, ...options }) {
  const start = Date.parse(stats.from);
  const periods = stats.buckets.map(periodOf).map((each, i) => {
    const [from, to] = [i, i + 1].map(steps => new Date(start + steps * stats.step_ms).toISOString());
    return filter && each.values.some(Boolean)
      ? { ...each, href: linkTo({ ...filter, from, to }) }
      : each;
  });
  return html`
    <div>
      <div class="row"><h3 class="grow">${title}</h3>${legend(summary)}</div>
      <${Chart} label=${title} series=${series} periods=${periods} from=${start} stepMs=${stats.step_ms}
        ...${options} />
    </div>`;
}

/** @type {(stats: Api.Statistics) => string} */
const stepOf = ({ step_ms: ms }) => period(ms < 3_600_000 ? `PT${ms / 60_000}M` : `PT${ms / 3_600_000}H`);

/** @type {(counts: Counts) => Period} */
const attemptsOf = ({ calls, failed_calls: failed }) => ({ values: [calls - failed, failed] });

/** @param {{stats: Api.Statistics, filter?: Filter}} props */
export const AttemptsChart = ({ stats, filter = {} }) => html`
  <${StatsChart} stats=${stats} title="Attempts per ${stepOf(stats)}" periodOf=${attemptsOf} filter=${filter}
    series=${[['good', 'Succeeded'], ['bad', 'Failed']]} />`;

/** @type {(counts: Counts) => Period} */
const outcomesOf = counts =>
  ({ values: [counts.outcomes.completed, failedCount(counts), counts.outcomes.skipped, counts.outcomes.cancelled] });

/** @param {{stats: Api.Statistics, filter: Filter}} props */
export const OutcomeChart = ({ stats, filter }) => html`
  <${StatsChart} stats=${stats} title="Successful executions: ${successRate(stats.total)}" periodOf=${outcomesOf}
    filter=${filter} series=${[['good', 'Completed'], ['bad', 'Failed'], ['warn', 'Skipped'], ['calm', 'Cancelled']]}
    summary=${[
      ['good', `${count(stats.total.outcomes.completed)} completed`],
      ['bad', `${count(failedCount(stats.total))} failed`],
    ]} />`;

/** @type {(counts: Counts) => Period} in percent */
const failureRateOf = ({ calls, failed_calls: failed }) =>
  ({ values: [calls > 0 ? failed / calls * 100 : undefined], note: `of ${plural(calls, 'attempt')}` });

/** @param {{stats: Api.Statistics, filter: Filter}} props */
export function FailureRateChart({ stats, filter }) {
  const { values: [rate = 0], note } = failureRateOf(stats.total);
  return html`
    <${StatsChart} stats=${stats} title="Attempt failure rate" periodOf=${failureRateOf} axisOf=${percentAxis}
      format=${value => percent(value / 100)} filter=${filter} linkTo=${attemptsLink}
      series=${[['bad', 'Failed']]} summary=${[['bad', `${percent(rate / 100)} ${note}`]]} />`;
}

/** @type {(stats: Api.Statistics, title: string, meanAndMax: (counts: Counts) => Period['values']) => View} */
function timeChart(stats, title, meanAndMax) {
  const [mean, max = 0] = meanAndMax(stats.total);
  return html`
    <${StatsChart} stats=${stats} title=${title} periodOf=${counts => ({ values: meanAndMax(counts) })} asLines
      axisOf=${durationAxis} format=${elapsed} series=${[['busy', 'Mean'], ['calm', 'Max']]}
      summary=${mean === undefined ? [] : [['busy', `Mean ${elapsed(mean)}`], ['calm', `Max ${elapsed(max)}`]]} />`;
}

/** @param {{stats: Api.Statistics}} props */
export const DurationChart = ({ stats }) =>
  timeChart(stats, 'Duration', counts => [counts.response_time_mean_ms, counts.response_time_max_ms]);

/** @param {{stats: Api.Statistics}} props */
export const QueueWaitChart = ({ stats }) =>
  timeChart(stats, 'Queue wait', counts => [counts.queue_wait_mean_ms, counts.queue_wait_max_ms]);

/** @param {{stats: Api.Statistics}} props only a queue's statistics have samples */
export const BacklogChart = ({ stats }) => stats.buckets.some(bucket => bucket.waiting !== undefined) && html`
  <${StatsChart} stats=${stats} title="Backlog" periodOf=${bucket => ({ values: [bucket.waiting] })} asLines
    series=${[['warn', 'Waiting']]} />`;
