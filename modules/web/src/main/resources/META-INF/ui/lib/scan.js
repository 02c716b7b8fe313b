// Follows the cursors of a search. The server searches in short steps, and a step can find nothing.

/** After this many steps, the user is asked whether to continue. */
const MAX_STEPS = 100;

/**
 * @template T
 * @typedef {object} Scan
 * @property {T[]} items
 * @property {string} [next] the cursor for the rest
 * @property {boolean} [searching] this is an intermediate result
 */

/**
 * @template T
 * @param {(cursor: string|undefined, found: T[]) => Promise<Scan<T>>} step returns all items so far
 * @param {{cursor?: string, size?: number, show: (partial: Scan<T>) => boolean}} options the search ends at `size`
 *   items, or when `show` returns false
 * @returns {Promise<Scan<T>>}
 */
export async function scan(step, { cursor, size = Infinity, show }) {
  let result = await step(cursor, []);
  for (let steps = 1; result.next && result.items.length < size && steps < MAX_STEPS; steps++) {
    if (!show({ ...result, searching: true })) {
      break;
    }
    result = await step(result.next, result.items);
  }
  return result;
}
