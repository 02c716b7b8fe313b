// The Errors page: failed and retrying executions, grouped by their error.
import { html } from '../standalone.module.js';
import { FilterBar, TextFilter, TIME_FILTERS, TimeFilter } from '../components/filters.js';
import { Page } from '../components/page.js';
import { filterOf } from '../lib/links.js';
import { isAll } from '../lib/namespace.js';
import { ErrorGroups } from './error-groups.js';

/** @param {PageProps} props */
export function ErrorsPage({ route, can }) {
  const [filter, onChange] = filterOf(route, ['queue', 'handler', 'label', 'error', ...TIME_FILTERS]);
  const filtering = { filter, onChange };
  return html`
    <${Page} title="Errors">
      <${FilterBar} ...${filtering}>
        <${TimeFilter} ...${filtering} />
        ${!isAll() && html`<${TextFilter} name="queue" label="Queue" ...${filtering} />`}
        <${TextFilter} name="handler" label="Handler" ...${filtering} />
        <${TextFilter} name="label" label="Label" placeholder="Label key:value" ...${filtering} />
        <${TextFilter} name="error" label="Error text" ...${filtering} />
      <//>
      <${ErrorGroups} filter=${filter} can=${can} />
    <//>`;
}
