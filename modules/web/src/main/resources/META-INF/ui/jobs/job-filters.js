// The filter bar of the Jobs page.
import { html, useEffect, useLayoutEffect, useRef, useState } from '../standalone.module.js';
import { FilterBar, SelectFilter, TextFilter } from '../components/filters.js';
import { statusLabel } from '../components/status.js';
import { dateTime, humanize } from '../lib/format.js';
import { parseExecutionId } from '../lib/links.js';
import { isAll } from '../lib/namespace.js';
import { takeTypedSearch } from '../lib/shortcuts.js';

const SEARCH_DELAY_MS = 250;
export const EXACT_FILTERS = ['concurrency_key', 'unique_key', 'worker'];

/** @type {(status: string) => [string, Filter]} */
const statusOption = status => [statusLabel(status), { status }];

/** @type {[string, Filter][]} the options of the status menu: a label and the query parameters that it sets */
const STATUS_OPTIONS = [
  ['Any status', {}],
  statusOption('pending'),
  ['Running or sleeping', { status: 'in_progress' }],
  ['Retrying', { retrying: 'true' }],
  ...['paused', 'completed', 'failed', 'timeout', 'cancelled'].map(statusOption),
  ['Failed or timed out', { status: 'failed,timeout' }],
  ['Not finished', { status: 'pending,in_progress,paused' }],
  ['Last execution failed', { last_outcome: 'failed,timeout,missed,unknown' }],
  ['Unhealthy', { health: 'unhealthy' }],
  ['Healthy', { health: 'healthy' }],
];
const TYPE_OPTIONS = [['', 'Any type'], ['recurring', 'Recurring'], ['one_time', 'One-time']];
const SORT_OPTIONS = [['', 'Newest first'], ['next_due', 'Next due first'], ['created', 'Oldest first']];
const NO_STATUS = { status: '', retrying: '', last_outcome: '', health: '' };

/** @param {string} executionId */
function linkTo(executionId) {
  const found = parseExecutionId(executionId);
  return found ? html`<a href=${found.href}>${found.id}</a>, ${dateTime(found.at, undefined, true)}` : executionId;
}

/** @param {import('../components/filters.js').FilterProps} props */
export function JobFilters(props) {
  const { filter, onChange } = props;
  const [search, setSearch] = useState(filter.q || '');
  const [showsAll, setShowsAll] = useState(false);
  const input = useRef(/** @type {HTMLInputElement|null} */ (null));
  useLayoutEffect(() => {
    const typed = takeTypedSearch();
    if (typed !== undefined) {
      setSearch(typed);
      input.current?.focus();
    }
  }, []);
  const latest = useRef(props);
  latest.current = props;
  useEffect(() => {
    const timer = setTimeout(
      () => search !== (latest.current.filter.q || '') && latest.current.onChange({ q: search }), SEARCH_DELAY_MS);
    return () => clearTimeout(timer);
  }, [search]);
  useEffect(() => {
    // Follow the URL (Back, or a link), but never overwrite text that is being typed.
    if (!document.activeElement?.matches('[type=search]')) {
      setSearch(filter.q || '');
    }
  }, [filter.q]);

  const status = STATUS_OPTIONS.findIndex(([, parameters]) =>
    Object.keys(NO_STATUS).every(name => filter[name] === parameters[name]));
  return html`
    <${FilterBar} ...${props}>
      <input type="search" ref=${input} placeholder="ID, name, URL, handler or payload"
        aria-label="Search by ID, name, URL, handler or payload" value=${search}
        onInput=${event => setSearch(event.target.value)} />
      <select aria-label="Status" value=${status}
        onChange=${event => onChange({ ...NO_STATUS, ...STATUS_OPTIONS[event.target.value][1] })}>
        ${status < 0 && html`<option value="-1" disabled>Custom</option>`}
        ${STATUS_OPTIONS.map(([label], index) => html`<option value=${index}>${label}</option>`)}
      </select>
      ${(showsAll || filter.type) && html`
        <${SelectFilter} name="type" label="Type" options=${TYPE_OPTIONS} ...${props} />`}
      <${TextFilter} name="label" label="Label" placeholder="Label key:value" ...${props} />
      ${!isAll() && html`<${TextFilter} name="queue" label="Queue" ...${props} />`}
      <${TextFilter} name="handler" label="Handler" ...${props} />
      ${EXACT_FILTERS.filter(name => showsAll || filter[name]).map(name => html`
        <${TextFilter} key=${name} name=${name} label=${humanize(name)} ...${props} />`)}
      <${SelectFilter} name="sort" label="Sort order" options=${SORT_OPTIONS} ...${props} />
      <button type="button" class="plain" aria-expanded=${String(showsAll)} onClick=${() => setShowsAll(!showsAll)}>
        ${showsAll ? 'Fewer' : 'More'}
      </button>
    <//>
    ${filter.parent && html`<div class="notice">Children of ${linkTo(filter.parent)}</div>`}
    ${parseExecutionId(search.trim()) && html`<div class="notice">Open the execution: ${linkTo(search.trim())}</div>`}
    ${filter.due_from && filter.due_to && html`
      <div class="notice">Due between ${dateTime(filter.due_from)} and ${dateTime(filter.due_to)}</div>`}`;
}
