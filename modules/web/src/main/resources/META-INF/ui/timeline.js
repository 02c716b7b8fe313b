// The Timeline page: upcoming executions of all jobs.
import { html, useState } from './standalone.module.js';
import { get, query } from './api.js';
import { BarChart } from './chart.js';
import { count, dateTime, plural, relative } from './format.js';
import { ALL, link } from './namespace.js';
import { Empty, Loaded, Page, Panel, Tabs } from './parts.js';
import { useData } from './use-data.js';

const HOUR_MS = 3_600_000;
const MAX_BUSIEST = 8;
/** By length in hours: the label and the number of buckets. */
const RANGES = { 6: ['6 hours', 72], 24: ['24 hours', 96], 168: ['7 days', 84], 744: ['31 days', 93] };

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

/** @param {number} hours */
function load(hours) {
  const [, parts] = RANGES[hours];
  const bucketMs = hours * HOUR_MS / parts;
  // Buckets are aligned to their length, such as a quarter of an hour, so the first one has already begun.
  const from = new Date(Math.floor(Date.now() / bucketMs) * bucketMs);
  const to = new Date(Number(from) + hours * HOUR_MS);
  return get(`/timeline${query({ from: from.toISOString(), to: to.toISOString(), parts })}`);
}

/** @type {(timeline: object, includeFrequent: boolean) => (import('./chart.js').Bar & {from: Date, to: Date})[]} */
function barsOf({ from, step_ms: stepMs, runs, frequent }, includeFrequent) {
  const values = runs.map((value, i) => includeFrequent ? value + frequent[i] : value);
  const max = Math.max(...values);
  const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
  return values.map((value, i) => {
    const start = new Date(Date.parse(from) + i * stepMs);
    const end = new Date(Number(start) + stepMs);
    return {
      value,
      from: start,
      to: end,
      peak: value > 10 && value === max && value > 3 * mean,
      text: `${dateTime(start)}: ${count(value)}`,
      href: `#/jobs${query({ sort: 'next_due', due_from: start.toISOString(), due_to: end.toISOString() })}`,
    };
  });
}

/** @param {import('./app.js').PageProps} props */
export function Timeline({ can }) {
  return can.overview ? html`<${ClusterTimeline} />` : html`
    <${Page} title="Timeline">
      <div class="panel"><${Empty}>
        The timeline is cluster-wide. ${can.cluster && html`<a href=${link(ALL, '#/timeline')}>Show all namespaces</a>`}
      <//></div>
    <//>`;
}

function ClusterTimeline() {
  const [hours, setHours] = useState('24');
  const [includeFrequent, setIncludeFrequent] = useState(false);
  const source = useData(() => load(Number(hours)), [hours], 60);
  const content = timeline => {
    const bars = barsOf(timeline, includeFrequent);
    const [from, to] = [bars[0].from, bars.at(-1).to];
    const total = bars.reduce((sum, bar) => sum + bar.value, 0);
    const frequent = timeline.frequent.reduce((sum, value) => sum + value, 0);
    return html`
      <${Panel} title=${plural(total, 'upcoming execution')}>
        ${total === 0
          ? html`<${Empty}>No executions are scheduled in this range.<//>`
          : html`<${BarChart} bars=${bars} label="Upcoming executions over time" from=${from} to=${to} />`}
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
  };
  const options = Object.entries(RANGES).map(([key, [label]]) => [key, label]);
  const actions = html`<${Tabs} label="Time range" value=${hours} onChange=${setHours} options=${options} />`;
  return html`<${Page} title="Timeline" actions=${actions}><${Loaded} source=${source} render=${content} /><//>`;
}

/** @param {{bars: ReturnType<typeof barsOf>}} props */
function Busiest({ bars }) {
  const busiest = bars.filter(bar => bar.value > 0).sort((a, b) => b.value - a.value).slice(0, MAX_BUSIEST);
  return html`
    <${Panel} title="Busiest periods" flush>
      <div class="scroll"><table>
        <thead><tr><th>From</th><th>To</th><th class="number">Executions</th><td></td></tr></thead>
        <tbody>${busiest.map(bar => html`
          <tr>
            <td>${dateTime(bar.from)} <span class="muted">${relative(bar.from)}</span></td>
            <td>${dateTime(bar.to)}</td>
            <td class="number">${count(bar.value)}</td>
            <td class="tight"><a href=${bar.href}>Show jobs</a></td>
          </tr>`)}</tbody>
      </table></div>
    <//>`;
}
