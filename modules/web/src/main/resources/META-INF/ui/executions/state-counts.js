// The number of executions in each state, as tabs or tiles that lead to them.
import { html } from '../standalone.module.js';
import { Tile } from '../components/data.js';
import { periodLabel, withTimeRange } from '../components/filters.js';
import { FAILURES, statusColor, statusIcon, statusLabel } from '../components/status.js';
import { get } from '../lib/api.js';
import { count } from '../lib/format.js';
import { query } from '../lib/links.js';
import { useData } from '../lib/use-data.js';

const STATES = /** @type {const} */ (['running', 'queued', 'sleeping', 'retrying', 'failed', 'completed']);

/** @typedef {typeof STATES[number]} State */

/** @type {(state: State) => string} the list's filter for a count */
const statusOf = state => state === 'failed' ? FAILURES.join() : state;

/** @type {(status: string) => boolean} */
export const hasTab = status => STATES.some(state => statusOf(state) === status);

/** @type {(filter: Filter) => Promise<Api.ExecutionCounts>} */
const loadCounts = filter => get(`/executions/counts${query({ ...filter, status: statusOf('failed') })}`);

/** @type {(filter: Filter) => Source<Api.ExecutionCounts>} */
export const useCounts = filter => useData(() => loadCounts(withTimeRange(filter)), [filter], 5);

/** @type {(source: Source<Api.ExecutionCounts>, state: State) => string} */
function countOf({ data, error }, state) {
  if (!data || error) {
    return '–';
  }
  if (!data.incomplete?.includes(state)) {
    return count(data[state]);
  }
  return data[state] > 0 ? `${count(data[state])}+` : '?';
}

/** @param {{filter: Filter, counts: Source<Api.ExecutionCounts>}} props */
export function StateTabs({ filter, counts }) {
  /** @type {(status: string, color: string, content: View) => View} */
  const tab = (status, color, content) => html`
    <a class=${color} href="#/executions${query({ ...filter, status })}"
      aria-current=${status === (filter.status ?? '') ? 'true' : undefined}>${content}</a>`;
  return html`
    <nav class="state-tabs" aria-label="States">
      ${tab('', 'calm', 'Recent')}
      ${STATES.map(state => tab(statusOf(state), statusColor(state),
        html`${statusIcon(state)}${statusLabel(state)} <b>${countOf(counts, state)}</b>`))}
    </nav>`;
}

/**
 * @param {object} props
 * @param {Filter} [props.filter]
 * @param {string} props.since limits the finished executions to a period
 * @param {{value: number, note?: string}} [props.backlog] a queue's own count, which has no upper limit
 * @param {number} [props.minWaiting] the sum of the queues' backlogs, for when counting stops below it
 */
export function StateTiles({ filter = {}, since, backlog, minWaiting = 0 }) {
  const [all, recent] = [useCounts(filter), useCounts({ ...filter, since })];
  const isShort = !all.error && all.data?.incomplete?.includes('queued') && all.data.queued < minWaiting;
  const waiting = isShort ? { value: `${count(minWaiting)}+` } : backlog;
  return html`
    <div class="tiles">${STATES.map(state => {
      const isFinished = state === 'failed' || state === 'completed';
      return html`
        <${Tile} state=${state} label=${statusLabel(state)} value=${countOf(isFinished ? recent : all, state)}
          note=${isFinished ? periodLabel(since) : 'Now'} bad=${state === 'failed' && Boolean(recent.data?.failed)}
          href="#/executions${query({ ...filter, status: statusOf(state), since: isFinished && since })}"
          ...${state === 'queued' && waiting} />`;
    })}</div>`;
}
