// The Schedules page: recurring and manual jobs, with the unhealthy ones first.
import { html } from '../standalone.module.js';
import { FilterBar, SelectFilter, TextFilter } from '../components/filters.js';
import { loaded, Page, Panel } from '../components/page.js';
import { NoItems, usePages } from '../components/paging.js';
import { filterOf } from '../lib/links.js';
import { isAll } from '../lib/namespace.js';
import { REFRESH_SECONDS, scheduleCount, useMatches } from './schedule-count.js';
import { ScheduleTable } from './schedule-table.js';

/** Each row needs requests for its recent runs and open executions. */
const PAGE_SIZE = 20;
const STATUS_OPTIONS = [['', 'Any status'], ['pending,in_progress', 'Active'], ['paused', 'Paused']];

/** @param {PageProps} props */
export function SchedulesPage({ route, can }) {
  const [filter, onChange] = filterOf(route, ['contains', 'status', 'label', 'queue']);
  const bar = { filter, onChange };
  const actions = can.write && !isAll() && html`<a class="button first" href="#/jobs/new">New job</a>`;
  return html`
    <${Page} title="Schedules" actions=${actions}>
      <${FilterBar} ...${bar}>
        <${TextFilter} name="contains" type="search" label="Search schedules"
          placeholder="ID, name, URL, handler or payload" ...${bar} />
        <${SelectFilter} name="status" label="Status" options=${STATUS_OPTIONS} ...${bar} />
        <${TextFilter} name="label" label="Label" placeholder="Label key:value" ...${bar} />
        ${!isAll() && html`<${TextFilter} name="queue" label="Queue" ...${bar} />`}
      <//>
      <${Schedules} title="Unhealthy" health="unhealthy" filter=${filter} />
      <${Schedules} title="Other schedules" health="healthy" filter=${filter} />
    <//>`;
}

/** @param {{title: string, health: string, filter: Filter}} props */
function Schedules({ title, health, filter }) {
  const selection = { ...filter, health };
  const { source, pager } =
    usePages('/jobs', 'jobs', { filter: selection, size: PAGE_SIZE, refreshSeconds: REFRESH_SECONDS });
  const { data: total } = useMatches(selection);
  const none = `No ${health} schedules${Object.keys(filter).length > 0 ? ' match' : ''}`;
  return html`
    <${Panel} title=${title} flush actions=${total && html`<small>${scheduleCount(total)}</small>`}>
      ${loaded(source, list => list.items.length > 0
        ? html`<${ScheduleTable} jobs=${list.items} />`
        : html`<${NoItems} list=${list}>${none}.<//>`)}
      ${pager}
    <//>`;
}
