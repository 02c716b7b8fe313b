// The Jobs page: search, and bulk actions on the results.
import { html, useState } from './standalone.module.js';
import { get, jobLink, query } from './api.js';
import { changeJobs, JOB_ACTIONS, targetsOf } from './bulk.js';
import { count, dateTime, host, plural, relative } from './format.js';
import { JobFilters } from './job-filters.js';
import { isAll, linkOf } from './namespace.js';
import { ActionButton, Empty, Loaded, NamespaceCell, NamespaceHeader, Page } from './parts.js';
import { describeSchedule } from './schedule-text.js';
import { JobStatus } from './status.js';
import { useData } from './use-data.js';

/** The filters that bulk actions support. */
const BULK_FILTERS = ['q', 'status', 'type', 'queue', 'label', 'last_outcome', 'retrying'];
const FILTERS = [...BULK_FILTERS, 'sort', 'due_from', 'due_to'];
const PAGE_SIZE = 50;
/** The server stops counting matches here. */
const MAX_MATCHES = 10_000;

/** @typedef {Record<string, string>} Filter */

const keyOf = job => `${job.namespace}/${job.id}`;

/** @type {(filter: Filter, cursor?: string) => Promise<object>} */
const loadPage = (filter, cursor) =>
  get(`/jobs${query({ sort: '-created', ...filter, limit: PAGE_SIZE, count: !cursor, cursor })}`);

/** @param {import('./app.js').PageProps} props */
export function Jobs({ route, can }) {
  const filter = Object.fromEntries([...route.search].filter(([name, value]) => value && FILTERS.includes(name)));
  const source = useData(() => loadPage(filter), [filter]);
  const setFilter = changes => {
    location.hash = `#/jobs${query({ ...filter, ...changes })}`;
  };
  const actions = can.write && !isAll() && html`<a class="button first" href="#/jobs/new">New job</a>`;
  const content = firstPage => html`
    <${Results} key=${firstPage} firstPage=${firstPage} filter=${filter} can=${can} onChange=${source.reload} />`;
  return html`
    <${Page} title="Jobs" actions=${actions}>
      <${JobFilters} filter=${filter} onChange=${setFilter} />
      <${Loaded} source=${source} render=${content} />
    <//>`;
}

/** @param {{firstPage: object, filter: Filter, can: import('./app.js').Permissions, onChange: () => void}} props */
function Results({ firstPage, filter, can, onChange }) {
  const [{ jobs, next_cursor: cursor }, setList] = useState(firstPage);
  const [selected, setSelected] = useState([]);
  const { matches } = firstPage;
  const total = `${count(matches)}${matches === MAX_MATCHES ? ' or more' : ''}`;
  const isFiltered = BULK_FILTERS.some(name => filter[name]);
  const hasTimeRange = Boolean(filter.due_from || filter.due_to);
  const allSelected = selected.length === jobs.length;
  const showMore = async () => {
    const page = await loadPage(filter, cursor);
    setList({ ...page, jobs: [...jobs, ...page.jobs] });
  };
  const toggle = job => setSelected(selected.includes(job) ? selected.filter(j => j !== job) : [...selected, job]);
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

  return html`
    <section class="panel" aria-label="Jobs">
      <header>
        <span>${total} found</span><span class="grow"></span>
        ${selected.length > 0
          && toolbar('Selected jobs', `${selected.length} selected`, action => selectedTargets(selected, action))}
        ${selected.length === 0 && can.write && isFiltered && !hasTimeRange && matches > 0 && !isAll()
          && toolbar('All matching jobs', `All ${total}:`, action => matchingTargets(filter, action))}
      </header>
      ${jobs.length === 0
        ? html`<${Empty}>${isFiltered || hasTimeRange ? 'No jobs match.' : 'There are no jobs yet.'}<//>`
        : html`
          <div class="scroll"><table>
            <thead><tr>
              ${can.write && html`
                <th class="tight"><input type="checkbox" aria-label="Select all listed jobs" checked=${allSelected}
                  onChange=${() => setSelected(allSelected ? [] : jobs)} /></th>`}
              <${NamespaceHeader} /><th>Job</th><th>Status</th>
              <th class="phone-off">Next execution</th>
              <th class="phone-off">Schedule</th><th class="phone-off">Receiver</th>
            </tr></thead>
            <tbody>${jobs.map(job => html`
              <${Row} key=${keyOf(job)} job=${job} selected=${selected.includes(job)}
                onToggle=${can.write && (() => toggle(job))} />`)}</tbody>
          </table></div>`}
      ${cursor && html`<div class="body row"><${ActionButton} run=${showMore}>Show more<//></div>`}
    </section>`;
}

/**
 * "Run now" would add a second execution to a retrying job, so those jobs get "Retry now" instead.
 * @type {(jobs: object[], action: string) => import('./bulk.js').Target[]}
 */
const selectedTargets = (jobs, action) =>
  targetsOf(jobs.filter(job => job.retrying ? action !== 'trigger' : action !== 'retry'));

/** @type {(filter: Filter, action: string) => import('./bulk.js').Target[]} */
function matchingTargets(filter, action) {
  const retrying = filter.retrying === 'true';
  if (action === (retrying ? 'trigger' : 'retry')) {
    return [];
  }
  const parameters = Object.fromEntries(BULK_FILTERS.map(name => [name, filter[name]]));
  return [{ path: '/jobs/bulk', filter: action === 'trigger' ? { ...parameters, retrying: 'false' } : parameters }];
}

/** @param {{job: object, selected: boolean, onToggle: (() => void)|false}} props */
function Row({ job, selected, onToggle }) {
  // Hide next_due for a paused job, which won't run then, and for a retrying one-time job, which has already started.
  const hasNext = job.next_due && job.status !== 'paused' && !(job.retrying && job.type === 'one_time');
  return html`
    <tr>
      ${onToggle && html`
        <td class="tight">
          <input type="checkbox" aria-label="Select ${job.id}" checked=${selected} onChange=${onToggle} />
        </td>`}
      <${NamespaceCell} of=${job} />
      <td>
        <a class="main" href=${linkOf(job, jobLink(job.id))}>${job.name || job.id}</a>
        ${job.name && html`<div class="sub">${job.id}</div>`}
        ${Object.entries(job.labels || {}).map(([key, value]) => html`<span class="tag">${key}:${value}</span>`)}
      </td>
      <td class="status">
        <${JobStatus} job=${job} />
        ${job.consecutive_failures > 0 && html`
          <div><span class="state bad">${plural(job.consecutive_failures, 'consecutive failure')}</span></div>`}
      </td>
      <td class="phone-off">${hasNext
        ? html`<span title=${dateTime(job.next_due, undefined, true)}>${relative(job.next_due)}</span>`
        : html`<span class="muted">–</span>`}</td>
      <td class="phone-off">${describeSchedule(job)}</td>
      <td class="phone-off">${job.webhook_url ? host(job.webhook_url) : html`<span class="muted">None</span>`}</td>
    </tr>`;
}
