// The Handlers page: a comparison of all handlers, or the charts and errors of one.
import { html } from '../standalone.module.js';
import { FilterBar, TextFilter } from '../components/filters.js';
import { Page } from '../components/page.js';
import { ErrorGroups } from '../executions/error-groups.js';
import { CausesExcerpt } from '../executions/failure-causes.js';
import { RangeTabs } from '../charts/stats-charts.js';
import { filterOf, query } from '../lib/links.js';
import { isAll } from '../lib/namespace.js';
import { HandlerCharts, HandlerTable } from './handler-stats.js';

/** @param {PageProps} props */
export function HandlersPage({ route, can }) {
  const [{ range = '1h', ...filter }, onChange] = filterOf(route, ['range', 'queue', 'handler']);
  const filtering = { filter, onChange };
  const isFiltered = Boolean(filter.queue || filter.handler);
  const actions = html`
    ${isFiltered && html`
      <a class="button" href="#/executions${query(filter)}">Show executions</a>
      <a class="button" href="#/jobs${query(filter)}">Show jobs</a>`}
    <${RangeTabs} value=${range} onChange=${each => onChange({ range: each })} />`;
  return html`
    <${Page} title=${filter.handler ? `Handler ${filter.handler}` : 'Handlers'} actions=${actions}>
      ${!isAll() && html`
        <${FilterBar} ...${filtering}>
          <${TextFilter} name="queue" label="Queue" ...${filtering} />
          <${TextFilter} name="handler" label="Handler" ...${filtering} />
        <//>`}
      <${HandlerTable} filter=${{ range, ...filter }} />
      ${isFiltered && html`
        <${HandlerCharts} filter=${{ range, ...filter }} />
        <${CausesExcerpt} filter=${{ since: range, ...filter }} />
        <${ErrorGroups} filter=${{ since: range, ...filter }} can=${can} limit=${5} />`}
    <//>`;
}
