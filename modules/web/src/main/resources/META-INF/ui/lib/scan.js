// Follows the cursors of a search. The server searches in short steps, and a step can find nothing.
import { get } from './api.js';
import { query } from './links.js';

/** After this many steps, the user is asked whether to continue. */
const MAX_STEPS = 100;

/**
 * @template T
 * @typedef {object} Scan
 * @property {T[]} items
 * @property {string} [next] the cursor for the rest
 * @property {boolean} [searching] this is an intermediate result
 * @property {number} [steps] the number of requests so far
 * @property {boolean} [isContinued] the search started at a cursor
 */

/**
 * @template T
 * @param {(cursor: string|undefined, found: T[]) => Promise<Scan<T>>} step returns all items so far
 * @param {{cursor?: string, size?: number, show?: (partial: Scan<T>) => boolean}} options the search ends at `size`
 *   items, or when `show` returns false
 * @returns {Promise<Scan<T>>}
 */
export async function scan(step, { cursor, size = Infinity, show = () => true }) {
  let result = await step(cursor, []);
  let steps = 1;
  for (; result.next && result.items.length < size && steps < MAX_STEPS; steps++) {
    if (!show({ ...result, steps, searching: true })) {
      break;
    }
    result = await step(result.next, result.items);
  }
  return { ...result, steps, isContinued: Boolean(cursor) };
}

/**
 * Reads up to `size` items of a list.
 * @param {string} path
 * @param {string} member the member of the response that holds the items
 * @param {Record<string, unknown>} filter
 * @param {{cursor?: string, size: number, show?: (partial: Scan<any>) => boolean}} options
 * @returns {Promise<Scan<any>>}
 */
export const scanList = (path, member, filter, options) => scan(async (cursor, found) => {
  const page = await get(`${path}${query({ ...filter, limit: options.size - found.length, cursor })}`);
  return { items: [...found, ...page[member]], next: page.next_cursor };
}, options);
