// Failed attempts by error and by worker, including those that a retry has repaired.
import { html } from '../standalone.module.js';
import { briefError, namespaceColumn, relativeTime, table } from '../components/data.js';
import { withTimeRange } from '../components/filters.js';
import { loaded, Panel } from '../components/page.js';
import { NoItems } from '../components/paging.js';
import { get } from '../lib/api.js';
import { count, dateTime, percent, plural } from '../lib/format.js';
import { attemptsLink, query } from '../lib/links.js';
import { linkOf } from '../lib/namespace.js';
import { scan } from '../lib/scan.js';
import { useData } from '../lib/use-data.js';

const REFRESH_SECONDS = 10;
const MAX_ROWS = 50;
const MAX_EXCERPT_ROWS = 5;
const MAX_WORKERS = 5;
const MAX_TAGS = 4;
const MAX_GROUPS = 10_000;

/**
 * @typedef {Api.FailedAttemptGroup} Cause
 * @typedef {Cause & {parts: Cause[]}} Total
 * @typedef {import('../lib/scan.js').Scan<Cause>} Causes
 */

/** @type {(causes: Cause[]) => number} */
const sum = causes => causes.reduce((total, cause) => total + cause.count, 0);

/** @type {(causes: Cause[], field: 'error_group'|'worker'|'handler') => Total[]} largest first */
export function totalsBy(causes, field) {
  /** @type {Map<string, Total>} */
  const totals = new Map();
  for (const cause of causes) {
    const key = `${cause.namespace}/${cause[field] ?? ''}`;
    const total = totals.get(key) ?? { ...cause, count: 0, parts: [] };
    total.count += cause.count;
    total.last_at = Date.parse(cause.last_at) > Date.parse(total.last_at) ? cause.last_at : total.last_at;
    total.parts.push(cause);
    totals.set(key, total);
  }
  return [...totals.values()].sort((a, b) => b.count - a.count);
}

/** @type {(filter: Filter) => Source<Causes>} */
export const useCauses = filter => useData(show => {
  const range = withTimeRange(filter);
  return scan(async (cursor, found) => {
    const page = await get(`/executions/failed-attempts/groups${query({ ...range, cursor })}`);
    return { items: [...found, ...page.groups], next: page.next_cursor };
  }, { size: MAX_GROUPS, show });
}, [filter], REFRESH_SECONDS);

/** @param {{causes: Causes}} props shows how far an unfinished count has come */
export function CountProgress({ causes: { items, next, searching } }) {
  const [oldest] = items.map(cause => cause.first_at).sort();
  return next && html`
    <p class="note" role="status">
      ${oldest && `Counted ${plural(sum(items), 'failed attempt')}, back to ${dateTime(oldest)}. `}
      ${searching ? 'Counting older attempts…' : 'Older attempts weren\'t counted. Select a shorter period.'}
    </p>`;
}

/** @type {(total: Total, field: 'worker'|'handler', filter: Filter) => View} the largest parts, as links */
function partTags(total, field, filter) {
  const parts = totalsBy(total.parts, field).filter(part => part[field]);
  return parts.length === 0 ? null : html`
    ${parts.slice(0, MAX_TAGS).map(part => html`
      <a class="tag" href=${linkOf(part, attemptsLink({ ...filter, [field]: part[field] }))}>
        <bdi>${part[field]}</bdi>${field === 'worker' && ` (${count(part.count)})`}
      </a>`)}
    ${parts.length > MAX_TAGS && html`<span class="tag">${count(parts.length - MAX_TAGS)} more</span>`}`;
}

/** @type {(totals: Total[], limit: number, label: string) => View} */
const restNote = (totals, limit, label) => totals.length > limit && html`
  <p class="note">${label}: ${plural(sum(totals.slice(limit)), 'attempt')}.</p>`;

/** @param {{source: Source<Causes>, filter: Filter, limit?: number, actions?: View}} props */
export function CausesByError({ source, filter, limit = MAX_ROWS, actions }) {
  /** @type {(total: Total) => Filter} */
  const only = total => ({ ...filter, error_group: total.error_group });
  /** @param {Total[]} totals */
  const list = totals => table(totals.slice(0, limit), [
    {
      label: 'Error',
      class: 'lead',
      cell: total => html`
        <a class="main" href=${linkOf(total, attemptsLink(only(total)))}>
          ${briefError(total.pattern || 'No message')}
        </a>
        ${total.host && html`<span class="tag">${total.host}</span>`}${partTags(total, 'handler', only(total))}`,
    },
    namespaceColumn(),
    source.data?.items.some(cause => cause.worker)
      && { label: 'Workers', class: 'text', cell: total => partTags(total, 'worker', only(total)) },
    { label: 'Failed attempts', class: 'number', cell: total => count(total.count) },
    { label: 'Latest', class: 'time', cell: total => relativeTime(total.last_at) },
  ], total => `${total.namespace}/${total.error_group}`);
  return html`
    <${Panel} title="Failed attempts by error" flush actions=${actions}>
      ${loaded(source, causes => {
        const totals = totalsBy(causes.items, 'error_group');
        return totals.length === 0 ? html`
          <${NoItems} list=${causes}>
            No failed attempts. Those of deleted and purged jobs aren't kept.
          <//>` : html`
          <div>${list(totals)}${restNote(totals, limit, 'Other errors')}<${CountProgress} causes=${causes} /></div>`;
      })}
    <//>`;
}

/** @param {{causes?: Causes, filter: Filter}} props */
export function CausesByWorker({ causes: { items } = { items: [] }, filter }) {
  const totals = totalsBy(items, 'worker').filter(total => total.worker);
  const all = sum(items);
  return totals.length > 0 && !filter.worker && html`
    <${Panel} title="Failed attempts by worker" flush
      actions=${html`<a href="#/workers${query({ range: filter.since })}">All workers</a>`}>
      ${table(totals.slice(0, MAX_WORKERS), [
        {
          label: 'Worker',
          class: 'lead',
          cell: total => html`
            <a class="main" href=${linkOf(total, attemptsLink({ ...filter, worker: total.worker }))}>
              <bdi>${total.worker}</bdi>
            </a>`,
        },
        namespaceColumn(),
        { label: 'Most frequent error', class: 'text', cell: mostFrequentError },
        { label: 'Failed attempts', class: 'number', cell: total => count(total.count) },
        { label: 'Share of failures', class: 'number', cell: total => percent(total.count / all) },
        { label: 'Latest', class: 'time', cell: total => relativeTime(total.last_at) },
      ], total => `${total.namespace}/${total.worker}`)}
      ${restNote(totals, MAX_WORKERS, 'Other workers')}
    <//>`;
}

/** @type {(total: Total) => View} */
export const mostFrequentError = total => briefError(totalsBy(total.parts, 'error_group')[0].pattern);

/** @param {{filter: Filter}} props the largest causes, for a page about something else; attempts have no status */
export function CausesExcerpt({ filter: { status: _, ...filter } }) {
  return html`
    <${CausesByError} source=${useCauses(filter)} filter=${filter} limit=${MAX_EXCERPT_ROWS}
      actions=${html`<a href=${attemptsLink(filter)}>Show attempts</a>`} />`;
}

/** @type {(filter: Filter) => boolean} whether it has a condition that executions meet only with their last attempt */
export const concernsAttempts = filter => ['error', 'error_type', 'worker'].some(name => filter[name]);
