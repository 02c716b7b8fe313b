// The Executions page: the executions of all jobs, with filters.
import { html } from '../standalone.module.js';
import { ActionButton } from '../components/controls.js';
import { FilterBar, SelectFilter, TextFilter, TIME_FILTERS, TimeFilter } from '../components/filters.js';
import { loaded, Page } from '../components/page.js';
import { usePages } from '../components/paging.js';
import { statusLabel } from '../components/status.js';
import { humanize } from '../lib/format.js';
import { filterOf } from '../lib/links.js';
import { isAll } from '../lib/namespace.js';
import { OUTCOMES, outcomesOf, redeliverAll, retryAll } from './bulk-repairs.js';
import { ErrorGroups, FAILING } from './error-groups.js';
import { ExecutionTable } from './execution-table.js';

const FILTERS = [
  'status', 'job', 'queue', 'handler', 'payload', 'label', 'error_type', 'error', 'error_group', ...TIME_FILTERS,
];
const ERROR_TYPES = [
  'http_error', 'timeout', 'connection_error', 'dns_error', 'tls_error', 'blocked', 'lease_expired', 'work_failed',
];
const MAX_ERROR_GROUPS = 3;

const STATE_OPTIONS = [
  ['', 'Any state'],
  ['failed,timeout', 'Failed or timed out'],
  [FAILING, 'Failed or retrying'],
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
  // A search for an error is a search for failures, even without a state.
  const hasError = filter.error || filter.error_type || filter.error_group;
  const repairable = { status: hasError ? FAILING : '', ...filter };
  const states = repairable.status.split(',');
  const actions = can.trigger && !isAll() && Boolean(source.data?.items.length) && html`
    ${states.includes('retrying') && html`
      <${ActionButton} run=${() => retryAll(repairable, source.reload)}>Retry all now<//>`}
    ${outcomesOf(repairable) && html`
      <${ActionButton} class="first" run=${() => redeliverAll(repairable, source.reload)}>Redeliver all<//>`}`;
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
        <${TextFilter} name="handler" label="Handler" ...${filtering} />
        <${TextFilter} name="payload" label="Payload text" ...${filtering} />
        <${TextFilter} name="label" label="Label" placeholder="Label key:value" ...${filtering} />
        <${SelectFilter} name="error_type" label="Error type" options=${ERROR_OPTIONS} ...${filtering} />
        <${TextFilter} name="error" label="Error text" ...${filtering} />
      <//>
      ${(filter.error_group || states.every(state => FAILING.split(',').includes(state))) && html`
        <${ErrorGroups} filter=${repairable} can=${can} limit=${MAX_ERROR_GROUPS} onChange=${source.reload} />`}
      <section class="panel" aria-label="Executions">
        ${loaded(source, ({ items, next }) => html`
          <${ExecutionTable} executions=${items} can=${can} onChange=${source.reload}
            empty=${next ? 'No matches so far. Older executions have not been searched yet.' : none} />`)}
        ${pager}
      </section>
    <//>`;
}
