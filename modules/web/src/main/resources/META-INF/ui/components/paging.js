// Pages through a list that the API returns with cursors.
import { html, useState } from '../standalone.module.js';
import { plural } from '../lib/format.js';
import { scanList } from '../lib/scan.js';
import { useData } from '../lib/use-data.js';
import { withTimeRange } from './filters.js';
import { Empty } from './page.js';

const EXCERPT_REFRESH_SECONDS = 5;

/**
 * Loads one page of a list, and keeps it up to date.
 * @param {string} path
 * @param {string} member the member of the response that holds the items
 * @param {{filter?: Filter, size?: number, refreshSeconds?: number}} [options]
 * @returns {{source: Source<import('../lib/scan.js').Scan<any>>, pager: View, isFirstPage: boolean}}
 */
export function usePages(path, member, { filter = {}, size = 50, refreshSeconds = 0 } = {}) {
  const list = JSON.stringify([path, filter]);
  const [trail, setTrail] = useState({ list, cursors: /** @type {string[]} */ ([]) });
  const cursors = trail.list === list ? trail.cursors : [];
  /** @type {Source<import('../lib/scan.js').Scan<any>>} */
  const source = useData(show => scanList(path, member, withTimeRange(filter), { cursor: cursors.at(-1), size, show }),
    [list, cursors], refreshSeconds);

  const next = source.data?.next;
  /** @type {(label: string, target: string[]|false) => View} */
  const button = (label, target) => html`
    <button aria-disabled=${String(!target)} onClick=${() => target && setTrail({ list, cursors: target })}>
      ${label}
    </button>`;
  const pager = (cursors.length > 0 || next) && html`
    <div class="pager row">
      <span class="muted grow">Page ${cursors.length + 1}${source.data?.searching && ', searching…'}</span>
      ${button('Previous', cursors.length > 0 && cursors.slice(0, -1))}
      ${button(next && source.data?.items.length === 0 ? 'Search further' : 'Next', next ? [...cursors, next] : false)}
    </div>`;
  return { source, pager, isFirstPage: cursors.length === 0 };
}

/**
 * Loads the first items of a list, and keeps them up to date.
 * @type {(path: string, member: string, filter: Filter|false, size: number) =>
 *   Source<import('../lib/scan.js').Scan<any>>} the list is empty without a filter
 */
export const useExcerpt = (path, member, filter, size) => useData(
  async show => filter ? scanList(path, member, withTimeRange(filter), { size, show }) : { items: [] },
  [path, filter], filter ? EXCERPT_REFRESH_SECONDS : 0);

/**
 * Returns the text for a list without items. That is `none` only if all of the list has been read.
 * @type {(list: Partial<import('../lib/scan.js').Scan<unknown>>, none: View) => View}
 */
export function emptyText({ next, searching, steps = 1, isContinued }, none) {
  if (searching) {
    return `Searching… Nothing so far, after ${plural(steps, 'step')}.`;
  }
  if (next) {
    return `Nothing so far. The search stopped after ${plural(steps, 'step')}, before it had read everything.`;
  }
  return isContinued ? 'There are no further results.' : none;
}

/** @param {{list: Parameters<typeof emptyText>[0], children: View}} props */
export const NoItems = ({ list, children }) => html`<${Empty}>${emptyText(list, children)}<//>`;
