// The Jobs page: search, and bulk actions on the results.
import { html, useState } from '../standalone.module.js';
import { ActionButton } from '../components/controls.js';
import { loaded, Page } from '../components/page.js';
import { NoItems } from '../components/paging.js';
import { FAILURES } from '../components/status.js';
import { redeliverJobs } from '../executions/bulk-repairs.js';
import { count } from '../lib/format.js';
import { filterOf, query } from '../lib/links.js';
import { isAll } from '../lib/namespace.js';
import { useData } from '../lib/use-data.js';
import { changeJobs, JOB_ACTIONS, targetsOf } from './bulk.js';
import { EXACT_FILTERS, JobFilters } from './job-filters.js';
import { apiFilter, searchJobs, withRows } from './job-search.js';
import { JobTable } from './job-table.js';
import { KeptHandler } from './kept-handler.js';

/** The filters that bulk actions support. */
const BULK_FILTERS =
  ['q', 'status', 'type', 'queue', 'handler', 'parent', 'label', 'last_outcome', 'health', 'retrying', ...EXACT_FILTERS];
const FILTERS = [...BULK_FILTERS, 'sort', 'due_from', 'due_to'];
const FAILED = ['failed', 'timeout'];

/**
 * @import { Target } from '../components/bulk-requests.js'
 * @import { JobList } from './job-search.js'
 */

/** @param {PageProps} props */
export function JobsPage({ route, can }) {
  const [filter, setFilter] = filterOf(route, FILTERS);
  /** @type {Source<JobList>} */
  const source = useData(show => searchJobs(filter, show), [filter]);
  const actions = can.write && !isAll() && html`<a class="button first" href="#/jobs/new">New job</a>`;
  return html`
    <${Page} title="Jobs" actions=${actions}>
      <${JobFilters} filter=${filter} onChange=${setFilter} />
      ${loaded(source, firstPage => html`
        <${Results} key=${firstPage.items[0]} firstPage=${firstPage} filter=${filter} can=${can}
          onChange=${source.reload} />`)}
    <//>`;
}

/** @param {{firstPage: JobList, filter: Filter, can: Rights, onChange: () => void}} props */
function Results({ firstPage, filter, can, onChange }) {
  const [longer, setLonger] = useState(/** @type {{of: JobList, list: JobList}|null} */ (null));
  const list = longer?.of === firstPage ? longer.list : firstPage;
  const { items: jobs, next: cursor, searching } = list;
  const [selected, setSelected] = useState(/** @type {readonly Api.Job[]} */ ([]));
  const matches = cursor ? Math.max(firstPage.matches ?? 0, jobs.length) : jobs.length;
  const total = `${count(matches)}${cursor && !firstPage.isExact ? ' or more' : ''}`;
  const isFiltered = BULK_FILTERS.some(name => filter[name]);
  const hasTimeRange = Boolean(filter.due_from || filter.due_to);
  const showMore = async () => {
    const page = await searchJobs(filter, () => true, cursor);
    setLonger({ of: firstPage, list: { ...page, isContinued: false, items: withRows(jobs, page.items) } });
  };
  /** @type {(label: string, text: string, targetsFor: (action: string) => Target[]) => View} */
  const toolbar = (label, text, targetsFor) => html`
    <div class="row" role="group" aria-label=${label}>
      <span>${text}</span>
      ${can.trigger && html`<${Redeliver} selected=${selected} filter=${filter} onChange=${onChange} />`}
      ${Object.entries(JOB_ACTIONS).map(([action, { label: name, permission }]) => {
        const targets = targetsFor(action);
        return can[permission] && targets.length > 0 && html`
          <${ActionButton} key=${action} class=${action === 'delete' ? 'danger' : ''}
            run=${() => changeJobs(action, targets, onChange)}>${name}<//>`;
      })}
    </div>`;
  const empty = isFiltered || hasTimeRange
    ? html`No jobs match. <${KeptHandler} filter=${filter} />`
    : html`There are no jobs yet. ${can.write && !isAll() && html`<a href="#/now">Create your first job</a>`}`;

  return html`
    <section class="panel" aria-label="Jobs">
      <header>
        <span role="status">${searching ? `Searching… ${count(matches)}` : total} found</span><span class="grow"></span>
        ${selected.length > 0
          && toolbar('Selected jobs', `${selected.length} selected`, action => selectedTargets(selected, action))}
        ${selected.length === 0 && can.write && isFiltered && !hasTimeRange && matches > 0 && !isAll()
          && toolbar('All matching jobs', `All ${total}:`, action => matchingTargets(filter, action))}
      </header>
      ${jobs.length === 0
        ? html`<${NoItems} list=${list}>${empty}<//>`
        : html`<${JobTable} jobs=${jobs} selected=${selected} onSelect=${can.write && setSelected} />`}
      ${cursor && !searching && html`
        <div class="pager row">
          <${ActionButton} run=${showMore}>${jobs.length > 0 ? 'Show more' : 'Search further'}<//>
        </div>`}
    </section>`;
}

/** @type {(job: Api.Job) => boolean} */
const needsRedelivery = job => job.type === 'one_time' && FAILED.includes(job.status);

/** @type {(filter: Filter) => boolean} */
const selectsFailures = ({ status = '' }) => status.split(',').every(each => FAILED.includes(each));

/** @param {{selected: Api.Job[], filter: Filter, onChange: () => void}} props */
function Redeliver({ selected, filter, onChange }) {
  const failed = selected.filter(needsRedelivery);
  if (selected.length > 0) {
    return failed.length > 0 && html`
      <${ActionButton} class="first" run=${() => redeliverJobs(failed, onChange)}>Redeliver<//>`;
  }
  // Executions have no equivalent of the other filters.
  const { queue, handler, label, concurrency_key, unique_key, worker, q, parent } = filter;
  const failures = { status: FAILURES.join(), queue, handler, label, concurrency_key, unique_key, worker };
  return selectsFailures(filter) && !q && !parent && html`
    <a class="button first" href="#/executions${query(failures)}">
      Review and redeliver
    </a>`;
}

/**
 * "Run now" would add a second execution to a retrying schedule or a failed job. They get "Retry now" or "Redeliver".
 * @type {(jobs: readonly Api.Job[], action: string) => Target[]}
 */
const selectedTargets = (jobs, action) =>
  targetsOf(jobs.filter(job =>
    action === 'trigger' ? !job.retrying && !needsRedelivery(job) : action !== 'retry' || job.retrying));

/** @type {(filter: Filter, action: string) => Target[]} */
function matchingTargets(filter, action) {
  if (filter.parent && ['trigger', 'move', 'reassign'].includes(action)) {
    return [];
  }
  const retrying = filter.retrying === 'true';
  if (action === (retrying ? 'trigger' : 'retry')
    || (selectsFailures(filter) && !['reassign', 'delete'].includes(action))) {
    return [];
  }
  const parameters = apiFilter(Object.fromEntries(BULK_FILTERS.map(name => [name, filter[name]])));
  return [{ path: '/jobs/bulk', filter: action === 'trigger' ? { ...parameters, retrying: 'false' } : parameters }];
}
