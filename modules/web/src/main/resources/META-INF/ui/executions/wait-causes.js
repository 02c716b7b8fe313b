// Refines `waiting_for`, which is the same for a paused and a busy queue, and for healthy and failed children.
import { FAILURES } from '../components/status.js';
import { get } from '../lib/api.js';
import { query, queuePath } from '../lib/links.js';
import { pathOf } from '../lib/namespace.js';
import { useData } from '../lib/use-data.js';

const REFRESH_SECONDS = 10;
const MAX_COUNTED_CHILDREN = 10;

/**
 * @typedef {{execution_id: string, namespace?: string, waiting_for?: string, queue?: string}} Wait
 * @typedef {Map<string, string>} Causes descriptions by the API path that they were read from
 */

/** @type {(wait: Wait) => string} the API path that tells more about a wait; empty if there is none */
function sourceOf(wait) {
  if (wait.waiting_for === 'children') {
    const filter = { parent: wait.execution_id, status: FAILURES.join(), limit: MAX_COUNTED_CHILDREN };
    return pathOf(wait, `/executions${query(filter)}`);
  }
  return wait.queue && ['queue', 'worker'].includes(wait.waiting_for ?? '') ? pathOf(wait, queuePath(wait.queue)) : '';
}

/** @type {(wait: Wait) => Promise<string>} is empty if there is nothing to add */
async function loadCause(wait) {
  // The key may not permit this request, and the general description is still true.
  const found = await get(sourceOf(wait)).catch(() => null);
  if (wait.waiting_for !== 'children') {
    return found?.paused ? `The queue ${wait.queue} is paused` : '';
  }
  const failed = found?.executions.length;
  return failed ? `Waiting for its children, ${failed}${found.next_cursor ? '+' : ''} failed` : '';
}

/** @type {(waits: Wait[]) => Promise<Causes>} reads each queue only once */
export async function loadCauses(waits) {
  const distinct = new Map(waits.filter(sourceOf).map(wait => [sourceOf(wait), wait]));
  const texts = await Promise.all([...distinct.values()].map(loadCause));
  return new Map([...distinct.keys()].map((path, i) => [path, texts[i]]));
}

/** @type {(waits: Wait[]) => Causes|undefined} */
export function useCauses(waits) {
  const sources = [...new Set(waits.map(sourceOf).filter(Boolean))].sort();
  return useData(() => loadCauses(waits), sources, sources.length > 0 ? REFRESH_SECONDS : 0).data;
}

/** @type {(wait: Wait, causes?: Causes) => string|undefined} */
export const causeOf = (wait, causes) => causes?.get(sourceOf(wait)) || undefined;
