// The Executions page: the executions of all jobs, with filters.
import { html } from '../standalone.module.js';
import { ActionButton } from '../components/controls.js';
import { FilterBar, SelectFilter, TextFilter, TIME_FILTERS, TimeFilter, withTimeRange } from '../components/filters.js';
import { loaded, Page, Panel } from '../components/page.js';
import { usePages } from '../components/paging.js';
import { statusLabel } from '../components/status.js';
import { redeliverAll } from '../jobs/bulk.js';
import { count, humanize } from '../lib/format.js';
import { filterOf } from '../lib/links.js';
import { isAll } from '../lib/namespace.js';
import { ExecutionTable } from './execution-table.js';

const FILTERS = ['status', 'job', 'queue', 'label', 'error_type', 'error', ...TIME_FILTERS];
const OUTCOMES = ['completed', 'failed', 'timeout', 'missed', 'skipped', 'cancelled', 'unknown'];
const ERROR_TYPES = [
  'http_error', 'timeout', 'connection_error', 'dns_error', 'tls_error', 'blocked', 'lease_expired', 'work_failed',
];
const MAX_REASONS = 6;
/** The API rejects a longer `error` filter. */
const MAX_ERROR_CHARS = 500;

const STATE_OPTIONS = [
  ['', 'Any state'],
  ['failed,timeout', 'Failed or timed out'],
  ['open', 'Not finished'],
  ...['running', 'retrying', 'waiting', ...OUTCOMES].map(state => [state, statusLabel(state)]),
];
const ERROR_OPTIONS = [
  ['', 'Any error type'],
  ...ERROR_TYPES.map(type => [type, humanize(type).replace(/^(Http|Dns|Tls)/, name => name.toUpperCase())]),
];

/** @param {PageProps} props */
export function ExecutionsPage({ route, can }) {
  const [filter, onChange] = filterOf(route, FILTERS);
  const { source, pager } =
    usePages('/executions', 'executions', { filter: { status: 'all', ...filter }, refreshSeconds: 5 });
  const hasOutcomes = filter.status?.split(',').every(status => OUTCOMES.includes(status));
  const actions = can.trigger && !isAll() && hasOutcomes && Boolean(source.data?.items.length) && html`
    <${ActionButton} class="first" run=${() => redeliverAll(withTimeRange(filter)).finally(source.reload)}>
      Redeliver all
    <//>`;
  const filtering = { filter, onChange };
  const none = Object.keys(filter).length > 0 ? 'No executions match.' : 'No job has run yet.';
  return html`
    <${Page} title="Executions" actions=${actions}>
      <${FilterBar} ...${filtering}>
        <${SelectFilter} name="status" label="State" options=${STATE_OPTIONS} ...${filtering} />
        <${TimeFilter} ...${filtering} />
        ${!isAll() && html`
          <${TextFilter} name="job" label="Job" placeholder="Exact job ID" ...${filtering} />
          <${TextFilter} name="queue" label="Queue" ...${filtering} />`}
        <${TextFilter} name="label" label="Label" placeholder="Label key:value" ...${filtering} />
        <${SelectFilter} name="error_type" label="Error type" options=${ERROR_OPTIONS} ...${filtering} />
        <${TextFilter} name="error" label="Error text" ...${filtering} />
      <//>
      ${filter.status && source.data && html`<${TopErrors} executions=${source.data.items} onChange=${onChange} />`}
      <section class="panel" aria-label="Executions">
        ${loaded(source, ({ items, next }) => html`
          <${ExecutionTable} executions=${items} can=${can} onChange=${source.reload}
            empty=${next ? 'No matches so far. Older executions have not been searched yet.' : none} />`)}
        ${pager}
      </section>
    <//>`;
}

/** @param {{executions: import('./execution-table.js').ExecutionRow[], onChange: (changes: Filter) => void}} props */
function TopErrors({ executions, onChange }) {
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const execution of executions) {
    const reason = execution.attempts.at(-1)?.error_message || execution.reason;
    if (reason) {
      counts.set(reason, (counts.get(reason) ?? 0) + 1);
    }
  }
  return counts.size > 1 && html`
    <${Panel} title="Most frequent errors on this page">
      <ul class="plain">${[...counts].sort((a, b) => b[1] - a[1]).slice(0, MAX_REASONS).map(([reason, total]) => html`
        <li><span class="tag">${count(total)}</span>
          <button class="plain text"
            onClick=${() => onChange({ error: reason.slice(0, MAX_ERROR_CHARS) })}>${reason}</button></li>`)}</ul>
    <//>`;
}
