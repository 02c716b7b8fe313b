// The controls of a list's filter bar.
import { html, useLayoutEffect, useState } from '../standalone.module.js';
import { humanize } from '../lib/format.js';
import { BROWSER_ZONE, localTime } from '../lib/time.js';

const HOUR_MS = 3_600_000;
/** @type {Record<string, [label: string, hours: number]>} by the value of the `since` filter */
const PERIODS = {
  '1h': ['Last hour', 1],
  '6h': ['Last 6 hours', 6],
  '24h': ['Last 24 hours', 24],
  '7d': ['Last 7 days', 168],
  '30d': ['Last 30 days', 720],
};
export const TIME_FILTERS = ['since', 'from', 'to'];

/** @type {(since: string) => string|undefined} */
export const periodLabel = since => PERIODS[since]?.[0];

/** @typedef {{filter: Filter, onChange: (changes: Filter) => void}} FilterProps */

/** @param {FilterProps & {children: View}} props */
export function FilterBar({ filter, onChange, children }) {
  const names = Object.keys(filter);
  return html`
    <form class="row filters" role="search" onSubmit=${event => event.preventDefault()}>
      ${children}
      ${names.length > 0 && html`
        <button type="button" class="plain"
          onClick=${() => onChange(Object.fromEntries(names.map(name => [name, ''])))}>
          Clear filters
        </button>`}
    </form>`;
}

/**
 * A text filter that is applied on Enter or blur. It keeps the typed text while the page refreshes.
 * @param {FilterProps & {name: string, label: string, placeholder?: string, type?: string}} props
 */
export function TextFilter({ name, label, placeholder = label, type, filter, onChange }) {
  const value = filter[name] ?? '';
  const [text, setText] = useState(value);
  useLayoutEffect(() => setText(value), [value]);
  return html`
    <input type=${type} aria-label=${label} placeholder=${placeholder} value=${text} autocapitalize="off"
      onInput=${event => setText(event.target.value)}
      onChange=${event => onChange({ [name]: event.target.value.trim() })} />`;
}

/** @param {FilterProps & {name: string, label: string, options: [string, string][]}} props */
export function SelectFilter({ name, label, options, filter, onChange }) {
  const value = filter[name] ?? '';
  return html`
    <select aria-label=${label} value=${value} onChange=${event => onChange({ [name]: event.target.value })}>
      ${options.map(([key, text]) => html`<option value=${key}>${text}</option>`)}
      ${!options.some(([key]) => key === value) && html`<option value=${value}>${value}</option>`}
    </select>`;
}

/** @param {FilterProps} props selects a recent period, or a range in the browser's time zone */
export function TimeFilter({ filter, onChange }) {
  const isCustom = Boolean(filter.from || filter.to);
  /** @param {string} since */
  const select = since => onChange(since === 'custom'
    ? { since: '', from: new Date(Math.floor(Date.now() / HOUR_MS - 24) * HOUR_MS).toISOString() }
    : { since, from: '', to: '' });
  return html`
    <select aria-label="Time" value=${isCustom ? 'custom' : filter.since ?? ''}
      onChange=${event => select(event.target.value)}>
      <option value="">Any time</option>
      ${Object.entries(PERIODS).map(([key, [label]]) => html`<option value=${key}>${label}</option>`)}
      <option value="custom">Custom range</option>
    </select>
    ${isCustom && ['from', 'to'].map(name => html`
      <${RangeLimit} name=${name} filter=${filter} onChange=${onChange} />`)}`;
}

/** @param {FilterProps & {name: string}} props the limit is applied on Enter or blur, not while it is being typed */
function RangeLimit({ name, filter, onChange }) {
  const value = Number.isNaN(Date.parse(filter[name])) ? '' : localTime(filter[name], BROWSER_ZONE);
  const [local, setLocal] = useState(value);
  useLayoutEffect(() => setLocal(value), [value]);
  const apply = () => local !== value && onChange({ [name]: local && new Date(local).toISOString() });
  return html`
    <label class="range">${humanize(name)}
      <input type="datetime-local" step="1" max="9999-12-31T23:59:59" value=${local} onBlur=${apply}
        onInput=${event => setLocal(event.target.value)} onKeyDown=${event => event.key === 'Enter' && apply()} />
    </label>`;
}

/** @type {(filter: Filter) => Filter} replaces `since` with the `from` parameter of the API */
export const withTimeRange = ({ since, ...filter }) => Object.hasOwn(PERIODS, since)
  ? { from: new Date(Date.now() - PERIODS[since][1] * HOUR_MS).toISOString(), ...filter }
  : filter;
