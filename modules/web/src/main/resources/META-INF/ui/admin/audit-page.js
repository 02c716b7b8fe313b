// The Audit log page.
import { html } from '../standalone.module.js';
import { table } from '../components/data.js';
import { FilterBar, SelectFilter, TextFilter, TIME_FILTERS, TimeFilter } from '../components/filters.js';
import { loaded, Page } from '../components/page.js';
import { NoItems, usePages } from '../components/paging.js';
import { count, dateTime, humanize, relative } from '../lib/format.js';
import { filterOf, query } from '../lib/links.js';

const FILTERS = ['actor', 'address', 'action', 'subject', 'result', ...TIME_FILTERS];
const RESULT_OPTIONS = [['', 'Any result'], ...['done', 'unauthorized', 'forbidden'].map(key => [key, humanize(key)])];

/** @param {PageProps} props */
export function AuditPage({ route }) {
  const [filter, onChange] = filterOf(route, FILTERS);
  const { source, pager } = usePages('/audit', 'records', { filter, refreshSeconds: 15 });
  /** @type {(name: string, value?: string) => View} a link that adds the value to the filter */
  const narrow = (name, value) =>
    value && html`<a class="quiet" href="#/audit${query({ ...filter, [name]: value })}"><bdi>${value}</bdi></a>`;
  /** @param {Api.AuditRecord[]} records */
  const list = records => table(records, [
    { label: 'Action', class: 'lead', cell: record => html`<code>${narrow('action', record.action)}</code>` },
    { label: 'Subject', cell: record => narrow('subject', record.subject) },
    {
      label: 'Actor',
      cell: record => html`${narrow('actor', record.actor)}<div class="sub">${narrow('address', record.address)}</div>`,
    },
    {
      label: 'Result',
      class: 'tight',
      cell: ({ result, count: times }) => html`
        <span class="state ${result === 'done' ? 'good' : 'bad'}">${humanize(result)}</span>
        ${times > 1 && html`<div class="sub">${count(times)} times</div>`}`,
    },
    {
      label: 'Time',
      class: 'time',
      cell: ({ at }) => html`${dateTime(at, undefined, true)}<div class="sub">${relative(at)}</div>`,
    },
  ], record => record.number);
  const none = Object.keys(filter).length > 0
    ? 'No records match. The filters need exact values.'
    : 'No records. Once API keys are enabled, the audit log records changes and denied requests.';
  const filtering = { filter, onChange };
  return html`
    <${Page} title="Audit log">
      <${FilterBar} ...${filtering}>
        <${TextFilter} name="actor" label="Actor" placeholder="Key name or ID" ...${filtering} />
        <${TextFilter} name="action" label="Action" ...${filtering} />
        <${TextFilter} name="subject" label="Subject" ...${filtering} />
        <${TextFilter} name="address" label="Address" ...${filtering} />
        <${SelectFilter} name="result" label="Result" options=${RESULT_OPTIONS} ...${filtering} />
        <${TimeFilter} ...${filtering} />
      <//>
      <section class="panel" aria-label="Audit records">
        ${loaded(source, page => page.items.length > 0 ? list(page.items) : html`
          <${NoItems} list=${page}>${none}<//>`)}
        ${pager}
      </section>
    <//>`;
}
