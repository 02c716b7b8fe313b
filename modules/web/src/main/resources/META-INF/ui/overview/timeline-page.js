// The Timeline page: upcoming executions of all jobs.
import { html, useState } from '../standalone.module.js';
import { Chart } from '../charts/chart.js';
import { Tabs } from '../components/controls.js';
import { muted, table } from '../components/data.js';
import { Empty, loaded, Page, Panel } from '../components/page.js';
import { get } from '../lib/api.js';
import { count, dateTime, plural, relative } from '../lib/format.js';
import { query } from '../lib/links.js';
import { useData } from '../lib/use-data.js';

const HOUR_MS = 3_600_000;
const MAX_BUSIEST = 8;
/** @type {Record<string, [label: string, buckets: number]>} by length in hours */
const RANGES = { 6: ['6 hours', 72], 24: ['24 hours', 96], 168: ['7 days', 84], 744: ['31 days', 93] };

/** @typedef {import('../charts/chart.js').Period & {value: number, from: Date, to: Date}} Bucket */

/** @type {(from: number, to: number) => number[]} DST transitions in the browser's zone, rounded up to an hour */
function dstTransitions(from, to) {
  const transitions = [];
  for (let at = from; at < to; at += HOUR_MS) {
    if (new Date(at).getTimezoneOffset() !== new Date(at + HOUR_MS).getTimezoneOffset()) {
      transitions.push(at + HOUR_MS);
    }
  }
  return transitions;
}

/** @type {(hours: number) => Promise<Api.Timeline>} */
function load(hours) {
  const [, parts] = RANGES[hours];
  const bucketMs = hours * HOUR_MS / parts;
  // Buckets are aligned to their length, such as a quarter of an hour, so the first one has already begun.
  const from = new Date(Math.floor(Date.now() / bucketMs) * bucketMs);
  const to = new Date(Number(from) + hours * HOUR_MS);
  return get(`/executions/timeline${query({ from: from.toISOString(), to: to.toISOString(), parts })}`);
}

/** @type {(timeline: Api.Timeline, includeFrequent: boolean) => Bucket[]} */
function barsOf({ from, step_ms: stepMs, runs, frequent }, includeFrequent) {
  const values = runs.map((value, i) => includeFrequent ? value + frequent[i] : value);
  const max = Math.max(...values);
  const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
  return values.map((value, i) => {
    const start = new Date(Date.parse(from) + i * stepMs);
    const end = new Date(Number(start) + stepMs);
    return {
      value,
      values: [value],
      from: start,
      to: end,
      peak: value > 10 && value === max && value > 3 * mean,
      href: `#/jobs${query({ sort: 'next_due', due_from: start.toISOString(), due_to: end.toISOString() })}`,
    };
  });
}

export function TimelinePage() {
  const [hours, setHours] = useState('24');
  const [includeFrequent, setIncludeFrequent] = useState(false);
  const source = useData(() => load(Number(hours)), [hours], 60);
  const content = loaded(source, timeline => {
    const bars = barsOf(timeline, includeFrequent);
    const [from, to] = [bars[0].from, bars[bars.length - 1].to];
    const total = bars.reduce((sum, bar) => sum + bar.value, 0);
    const frequent = timeline.frequent.reduce((sum, value) => sum + value, 0);
    return html`
      <${Panel} title=${plural(total, 'upcoming execution')}>
        ${total === 0
          ? html`
            <${Empty}>
              No ${frequent > 0 && 'other '}executions ${timeline.complete ? 'are scheduled' : 'were found so far'} in
              ${' '}this range.
            <//>`
          : html`
            <${Chart} label="Upcoming executions over time" series=${[['busy', 'Executions']]} periods=${bars}
              from=${Number(from)} stepMs=${timeline.step_ms} />`}
        ${frequent > 0 && html`
          <p><label>
            <input type="checkbox" checked=${includeFrequent} onChange=${() => setIncludeFrequent(!includeFrequent)} />
            ${' '}Include ${plural(frequent, 'execution')} of high-frequency jobs
          </label></p>`}
        ${!timeline.complete && html`
          <p class="muted">There are too many recurring jobs to count them all, so the actual numbers are higher.</p>`}
        ${dstTransitions(Number(from), Number(to)).map(at => html`
          <p class="notice">A daylight saving time transition occurs in the hour before ${dateTime(at)}.</p>`)}
      <//>
      ${total > 0 && html`<${Busiest} bars=${bars} />`}`;
  });
  const options = Object.entries(RANGES).map(([key, [label]]) => [key, label]);
  const actions = html`<${Tabs} label="Time range" value=${hours} onChange=${setHours} options=${options} />`;
  return html`<${Page} title="Timeline" actions=${actions}>${content}<//>`;
}

/** @param {{bars: Bucket[]}} props */
const Busiest = ({ bars }) => html`
  <${Panel} title="Busiest periods" flush>
    ${table(bars.filter(bar => bar.value > 0).sort((a, b) => b.value - a.value).slice(0, MAX_BUSIEST), [
      { label: 'From', class: 'lead', cell: bar => html`${dateTime(bar.from)} ${muted(relative(bar.from))}` },
      { label: 'To', cell: bar => dateTime(bar.to) },
      { label: 'Executions', class: 'number', cell: bar => count(bar.value) },
      { label: 'Actions', class: 'actions', cell: bar => html`<a href=${bar.href}>Show jobs</a>` },
    ])}
  <//>`;
