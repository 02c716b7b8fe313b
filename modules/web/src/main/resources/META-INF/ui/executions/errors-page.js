// The Errors page: failed and retrying executions, or all failed attempts, grouped by their error.
import { html } from '../standalone.module.js';
import { Tabs } from '../components/controls.js';
import { briefError, namespaceColumn, relativeTime, table } from '../components/data.js';
import { JobSummary } from '../components/job-summary.js';
import { loaded, Page, Panel } from '../components/page.js';
import { NoItems, usePages } from '../components/paging.js';
import { readableLimits } from '../lib/format.js';
import { executionLink, filterOf } from '../lib/links.js';
import { linkOf } from '../lib/namespace.js';
import { EXECUTION_FILTERS, ExecutionSearch } from '../search/execution-search.js';
import { ErrorGroups } from './error-groups.js';
import { CausesByError, CausesByWorker, CausesExcerpt, concernsAttempts, useCauses } from './failure-causes.js';

const VIEWS = [['', 'Failing executions'], ['attempts', 'Failed attempts']];

/** @param {PageProps} props */
export function ErrorsPage({ route, can }) {
  const ofAttempts = route.search.get('of') === 'attempts';
  const names = EXECUTION_FILTERS.filter(name => !ofAttempts || name !== 'status');
  const [{ of: view = '', ...filter }, onChange] = filterOf(route, ['of', ...names]);
  const tabs = html`
    <${Tabs} label="What to count" options=${VIEWS} value=${view} onChange=${of => onChange({ of })} />`;
  return html`
    <${Page} title="Errors" actions=${tabs}>
      <${ExecutionSearch} filter=${filter} onChange=${onChange} textField="error" ofAttempts=${ofAttempts} />
      ${ofAttempts ? html`<${FailedAttempts} filter=${filter} />` : html`
        <${ErrorGroups} filter=${filter} can=${can} />
        ${concernsAttempts(filter) && html`<${CausesExcerpt} filter=${filter} />`}`}
    <//>`;
}

/** @param {{filter: Filter}} props */
function FailedAttempts({ filter }) {
  const causes = useCauses(filter);
  const { source, pager } = usePages('/executions/failed-attempts', 'attempts', { filter, size: 20, refreshSeconds: 10 });
  const hasNone = causes.data?.items.length === 0 && !causes.data.next;
  return html`
    <${CausesByError} source=${causes} filter=${filter} />
    <${CausesByWorker} causes=${causes.data} filter=${filter} />
    ${!hasNone && html`
      <${Panel} title="Latest failed attempts" flush>
        ${loaded(source, list => list.items.length > 0
          ? attemptTable(list.items)
          : html`<${NoItems} list=${list}>No failed attempts.<//>`)}
        ${pager}
      <//>`}`;
}

/** @type {(attempts: Api.FailedAttempt[]) => View} */
const attemptTable = attempts => table(attempts, [
  {
    label: 'Job',
    class: 'lead job',
    cell: row => html`
      <${JobSummary} id=${row.job_id} handler=${row.handler}
        href=${linkOf(row, executionLink(row.job_id, row.scheduled_at))} />`,
  },
  namespaceColumn(),
  { label: 'Error', class: 'text', cell: row => briefError(readableLimits(row.error) ?? '') },
  attempts.some(row => row.worker)
    && { label: 'Worker', class: 'text', cell: row => row.worker && html`<bdi>${row.worker}</bdi>` },
  { label: 'Attempt', class: 'number', cell: row => row.attempt },
  { label: 'When', class: 'number tight muted', cell: row => relativeTime(row.ended_at, 'narrow') },
], row => `${row.namespace}/${row.job_id}/${row.scheduled_at}/${row.attempt}`);
