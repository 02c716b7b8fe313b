// The Jobs page: search, and bulk actions on the results.
import { html, useState } from '../standalone.module.js';
import { ActionButton } from '../components/controls.js';
import { Empty, loaded, Page } from '../components/page.js';
import { get } from '../lib/api.js';
import { count } from '../lib/format.js';
import { filterOf, query } from '../lib/links.js';
import { isAll } from '../lib/namespace.js';
import { useData } from '../lib/use-data.js';
import { changeJobs, JOB_ACTIONS, targetsOf } from './bulk.js';
import { JobFilters } from './job-filters.js';
import { JobTable } from './job-table.js';

/** The filters that bulk actions support. */
const BULK_FILTERS = ['q', 'status', 'type', 'queue', 'label', 'last_outcome', 'retrying'];
const FILTERS = [...BULK_FILTERS, 'sort', 'due_from', 'due_to'];
const PAGE_SIZE = 50;
/** The server stops counting matches here. */
const MAX_MATCHES = 10_000;

/** @import { Target } from './bulk.js' */

/** @type {(filter: Filter, cursor?: string) => Promise<Api.JobPage>} */
const loadPage = (filter, cursor) =>
  get(`/jobs${query({ sort: '-created', ...filter, limit: PAGE_SIZE, count: !cursor, cursor })}`);

/** @param {PageProps} props */
export function JobsPage({ route, can }) {
  const [filter, setFilter] = filterOf(route, FILTERS);
  const source = useData(() => loadPage(filter), [filter]);
  const actions = can.write && !isAll() && html`<a class="button first" href="#/jobs/new">New job</a>`;
  return html`
    <${Page} title="Jobs" actions=${actions}>
      <${JobFilters} filter=${filter} onChange=${setFilter} />
      ${loaded(source, firstPage => html`
        <${Results} key=${firstPage} firstPage=${firstPage} filter=${filter} can=${can} onChange=${source.reload} />`)}
    <//>`;
}

/** @param {{firstPage: Api.JobPage, filter: Filter, can: Rights, onChange: () => void}} props */
function Results({ firstPage, filter, can, onChange }) {
  const [{ jobs, next_cursor: cursor }, setList] = useState(firstPage);
  const [selected, setSelected] = useState(/** @type {readonly Api.Job[]} */ ([]));
  const { matches = 0 } = firstPage;
  const total = `${count(matches)}${matches === MAX_MATCHES ? ' or more' : ''}`;
  const isFiltered = BULK_FILTERS.some(name => filter[name]);
  const hasTimeRange = Boolean(filter.due_from || filter.due_to);
  const showMore = async () => {
    const page = await loadPage(filter, cursor);
    setList({ ...page, jobs: [...jobs, ...page.jobs] });
  };
  /** @type {(label: string, text: string, targetsFor: (action: string) => Target[]) => View} */
  const toolbar = (label, text, targetsFor) => html`
    <div class="row" role="group" aria-label=${label}>
      <span>${text}</span>
      ${Object.entries(JOB_ACTIONS).map(([action, { label: name, permission }]) => {
        const targets = targetsFor(action);
        return can[permission] && targets.length > 0 && html`
          <${ActionButton} key=${action} class=${action === 'delete' ? 'danger' : ''}
            run=${() => changeJobs(action, targets, onChange)}>${name}<//>`;
      })}
    </div>`;
  const empty = isFiltered || hasTimeRange
    ? 'No jobs match.'
    : html`There are no jobs yet. ${can.write && !isAll() && html`<a href="#/now">Create your first job</a>`}`;

  return html`
    <section class="panel" aria-label="Jobs">
      <header>
        <span role="status">${total} found</span><span class="grow"></span>
        ${selected.length > 0
          && toolbar('Selected jobs', `${selected.length} selected`, action => selectedTargets(selected, action))}
        ${selected.length === 0 && can.write && isFiltered && !hasTimeRange && matches > 0 && !isAll()
          && toolbar('All matching jobs', `All ${total}:`, action => matchingTargets(filter, action))}
      </header>
      ${jobs.length === 0
        ? html`<${Empty}>${empty}<//>`
        : html`<${JobTable} jobs=${jobs} selected=${selected} onSelect=${can.write && setSelected} />`}
      ${cursor && html`<div class="pager row"><${ActionButton} run=${showMore}>Show more<//></div>`}
    </section>`;
}

/**
 * "Run now" would add a second execution to a retrying job, so those jobs get "Retry now" instead.
 * @type {(jobs: readonly Api.Job[], action: string) => Target[]}
 */
const selectedTargets = (jobs, action) =>
  targetsOf(jobs.filter(job => job.retrying ? action !== 'trigger' : action !== 'retry'));

/** @type {(filter: Filter, action: string) => Target[]} */
function matchingTargets(filter, action) {
  const retrying = filter.retrying === 'true';
  if (action === (retrying ? 'trigger' : 'retry')) {
    return [];
  }
  const parameters = Object.fromEntries(BULK_FILTERS.map(name => [name, filter[name]]));
  return [{ path: '/jobs/bulk', filter: action === 'trigger' ? { ...parameters, retrying: 'false' } : parameters }];
}
