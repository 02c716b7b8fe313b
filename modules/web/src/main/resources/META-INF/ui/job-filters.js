// The filter bar of the Jobs page.
import { html, useEffect, useRef, useState } from './standalone.module.js';
import { dateTime } from './format.js';
import { isAll } from './namespace.js';
import { FilterInput } from './parts.js';
import { statusLabel } from './status.js';

const SEARCH_DELAY_MS = 250;

/** The options of the status menu: a label and the query parameters that it sets. */
const STATUS_OPTIONS = [
  ['Any status', {}],
  ...['pending', 'in_progress'].map(status => [statusLabel(status), { status }]),
  ['Retrying', { retrying: 'true' }],
  ...['paused', 'completed', 'failed', 'timeout', 'cancelled'].map(status => [statusLabel(status), { status }]),
  ['Last execution failed', { last_outcome: 'failed,timeout,missed,unknown' }],
];
const SORT_OPTIONS = [['', 'Newest first'], ['next_due', 'Next due first'], ['created', 'Oldest first']];
const NO_STATUS = { status: '', retrying: '', last_outcome: '' };

/** @param {{filter: Record<string, string>, onChange: (changes: Record<string, string>) => void}} props */
export function JobFilters({ filter, onChange }) {
  const [search, setSearch] = useState(filter.q || '');
  const latest = useRef();
  latest.current = { applied: filter.q || '', onChange };
  useEffect(() => {
    const timer = setTimeout(
      () => search !== latest.current.applied && latest.current.onChange({ q: search }), SEARCH_DELAY_MS);
    return () => clearTimeout(timer);
  }, [search]);
  useEffect(() => {
    // Follow the URL (Back, or a link), but never overwrite text that is being typed.
    if (document.activeElement.type !== 'search') {
      setSearch(filter.q || '');
    }
  }, [filter.q]);

  const status = STATUS_OPTIONS.findIndex(([, parameters]) =>
    Object.keys(NO_STATUS).every(name => filter[name] === parameters[name]));
  const select = (name, label, options) => html`
    <select aria-label=${label} value=${filter[name] || ''} onChange=${e => onChange({ [name]: e.target.value })}>
      ${options.map(([value, text]) => html`<option value=${value}>${text}</option>`)}
    </select>`;
  return html`
    <form class="row" role="search" onSubmit=${event => event.preventDefault()}>
      <div class="search">
        <input type="search" placeholder="Id, name or URL" aria-label="Search by id, name or URL" value=${search}
          onInput=${event => setSearch(event.target.value)} />
      </div>
      <select aria-label="Status" value=${status}
        onChange=${event => onChange({ ...NO_STATUS, ...STATUS_OPTIONS[event.target.value][1] })}>
        ${status < 0 && html`<option value="-1" disabled>Custom</option>`}
        ${STATUS_OPTIONS.map(([label], index) => html`<option value=${index}>${label}</option>`)}
      </select>
      ${select('type', 'Type', [['', 'Any type'], ['recurring', 'Recurring'], ['one_time', 'One-time']])}
      <${FilterInput} label="Label" placeholder="Label key:value" value=${filter.label}
        onChange=${label => onChange({ label })} />
      ${!isAll() && html`
        <${FilterInput} label="Queue" value=${filter.queue} onChange=${queue => onChange({ queue })} />`}
      ${select('sort', 'Sort order', SORT_OPTIONS)}
    </form>
    ${filter.due_from && filter.due_to && html`
      <div class="notice row">Due between ${dateTime(filter.due_from)} and ${dateTime(filter.due_to)}
        <button class="plain" onClick=${() => onChange({ due_from: '', due_to: '' })}>Show all</button>
      </div>`}`;
}
