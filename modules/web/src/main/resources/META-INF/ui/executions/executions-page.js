// The Executions page: the executions of all jobs, by state.
import { html } from '../standalone.module.js';
import { ActionButton } from '../components/controls.js';
import { ErrorNotice, loaded, Page } from '../components/page.js';
import { emptyText, useExcerpt, usePages } from '../components/paging.js';
import { attemptsLink, filterOf, query } from '../lib/links.js';
import { isAll } from '../lib/namespace.js';
import { useData } from '../lib/use-data.js';
import { EMPTYING_FILTERS, emptyQueue } from '../queues/queue-repairs.js';
import { EXECUTION_FILTERS, ExecutionSearch } from '../search/execution-search.js';
import { outcomesOf, redeliverAll, retryAll } from './bulk-repairs.js';
import { ErrorGroups, FAILING } from './error-groups.js';
import { ExecutionTable, rowKey } from './execution-table.js';
import { CausesExcerpt, concernsAttempts } from './failure-causes.js';
import { loadLeases } from './leases.js';
import { hasTab, StateTabs, useCounts } from './state-counts.js';

const REFRESH_SECONDS = 5;
const PAGE_SIZE = 50;
const MAX_ERROR_GROUPS = 3;
const MAX_RECENT_RUNNING = 5;
const MAX_RECENT_WAITING = 20;

/**
 * Without a status, the list has a few running executions, the finished ones, and last a few of the others. That way
 * a backlog can't bury what just happened, and a search still finds an execution in any state.
 * @param {Filter} filter
 */
function useExecutions(filter) {
  const { source, pager, isFirstPage } = usePages('/executions', 'executions',
    { filter: { status: 'finished', ...filter }, size: PAGE_SIZE, refreshSeconds: REFRESH_SECONDS });
  // A long search of the history doesn't delay that of the open executions.
  const hasRoom = Boolean(source.data && (!source.data.next || source.data.items.length < PAGE_SIZE));
  const running = useExcerpt('/executions', 'executions',
    !filter.status && isFirstPage && { ...filter, status: 'running' }, MAX_RECENT_RUNNING);
  const waiting = useExcerpt('/executions', 'executions',
    !filter.status && hasRoom && { ...filter, status: 'open' }, MAX_RECENT_WAITING);
  /** @type {Api.SettledExecution[]} */
  const all = [...running.data?.items ?? [], ...source.data?.items ?? [], ...waiting.data?.items ?? []];
  const scope = all.some(row => row.state === 'running') && { queue: filter.queue, job: filter.job };
  const leases = useData(async () => scope ? loadLeases(scope) : [], [scope], REFRESH_SECONDS).data;
  /** @param {Api.SettledExecution} row */
  const leaseOf = row => row.outcome ? undefined : leases?.find(lease => lease.execution_id === row.execution_id);
  const parts = [source, running, waiting];
  const progress = {
    ...source.data,
    next: parts.map(part => part.data?.next).find(Boolean),
    searching: parts.some(part => !part.data || part.data.searching),
    steps: parts.reduce((sum, part) => sum + (part.data?.steps ?? 0), 0),
  };
  return {
    source,
    progress,
    rows: [...new Map(all.map(row => [rowKey(row), { ...row, lease: leaseOf(row) }])).values()],
    footer: html`
      ${!source.error && html`<${ErrorNotice} error=${running.error ?? waiting.error} />`}
      ${waiting.data?.next && html`
        <p class="note">
          ${waiting.data.searching ? 'Searching open executions…' : 'The other tabs list all open executions.'}
        </p>`}
      ${pager}`,
    reload: () => parts.forEach(each => each.reload()),
  };
}

/** @param {{filter: Filter, can: Rights, onChange: () => void}} props */
function BulkActions({ filter, can, onChange }) {
  const { status, queue, ...selection } = filter;
  const canEmpty =
    status === 'queued' && queue && Object.keys(selection).every(each => EMPTYING_FILTERS.includes(each));
  return html`
    ${can.write && canEmpty && html`
      <${ActionButton} class="danger" run=${() => emptyQueue(queue, selection, onChange)}>Cancel all<//>`}
    ${can.trigger && status.split(',').includes('retrying') && html`
      <${ActionButton} run=${() => retryAll(filter, onChange)}>Retry all now<//>`}
    ${can.trigger && outcomesOf(filter) && html`
      <${ActionButton} class=${status === 'completed' ? '' : 'first'} run=${() => redeliverAll(filter, onChange)}>
        Redeliver all
      <//>`}`;
}

/** @type {(filter: Filter) => View} */
function noMatches({ contains, ...others }) {
  const qualifier = /(?:^|\s)([a-z_]+):(?!\/)/i.exec(contains ?? '')?.[1];
  return html`
    No executions match${concernsAttempts(others) && ' with their last attempt'}.
    ${qualifier && !EXECUTION_FILTERS.includes(qualifier)
      && ` "${qualifier}:" isn't a filter; select the search box to see them all.`}
    ${contains && html`
      ${' '}Text is searched in IDs, names, URLs, handlers and payloads, but not in a payload that an edit has
      ${' '}replaced.${' '}
      <a href="#/executions${query({ ...others, error: contains })}">Search errors instead</a>`}`;
}

/** @param {PageProps} props */
export function ExecutionsPage({ route, can }) {
  const [filter, onChange] = filterOf(route, EXECUTION_FILTERS);
  const { status, ...search } = filter;
  const list = useExecutions(filter);
  const counts = useCounts(search);
  const reload = () => {
    list.reload();
    counts.reload();
  };
  // A search for an error is a search for failures, even without a state.
  const repairable = { status: filter.error || filter.error_type || filter.error_group ? FAILING : '', ...filter };
  const actions = !isAll() && list.rows.length > 0 && html`
    <${BulkActions} filter=${repairable} can=${can} onChange=${reload} />`;
  const none = Object.keys(filter).length > 0 ? noMatches(filter) : 'No job has run yet.';
  const hasFailures = repairable.status.split(',').every(state => FAILING.split(',').includes(state));
  return html`
    <${Page} title="Executions" actions=${actions}>
      <${ExecutionSearch} filter=${hasTab(status) ? search : filter} onChange=${onChange} rows=${list.rows}
        textField="contains" />
      ${concernsAttempts(filter) && html`
        <p class="notice">
          This list matches the last attempt of each execution. Earlier failures are among the${' '}
          <a href=${attemptsLink(search)}>failed attempts</a>.
        </p>`}
      <div class="panel">
        <${StateTabs} filter=${filter} counts=${counts} />
        ${hasFailures && list.rows.length > 0 && html`
          <${ErrorGroups} filter=${repairable} can=${can} limit=${MAX_ERROR_GROUPS} onChange=${reload} />`}
        ${loaded(list.source, () => html`
          <${ExecutionTable} executions=${list.rows} can=${can} onChange=${reload}
            empty=${emptyText(list.progress, none)} />`)}
        ${list.footer}
      </div>
      ${concernsAttempts(filter) && html`<${CausesExcerpt} filter=${filter} />`}
    <//>`;
}
