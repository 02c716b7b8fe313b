// The requests behind "Pause" and "Retry now", and the texts for the results of controls.
import { post } from '../lib/api.js';
import { plural } from '../lib/format.js';
import { query } from '../lib/links.js';

/** The server stops counting `dropped_times` here. */
const MAX_COUNTED_TIMES = 1_000;

export const IN_FLIGHT = 'an attempt in flight, which may still complete';

/** @type {(dropped?: number) => string} is empty if a pause drops nothing */
export const describeDropped = (dropped = 0) => dropped === 0 ? ''
  : `The pause drops ${dropped >= MAX_COUNTED_TIMES ? 'at least ' : ''}${plural(dropped, 'scheduled time')}.`;

/**
 * Pauses jobs and holds their retries.
 * @type {(url: string, body?: object, submit?: typeof post) => Promise<any>}
 */
export const pause = (url, body, submit = post) => submit(url, { ...body, hold_retries: true });

/**
 * Starts a job's pending retries. The job may be sleeping by now, and its own route would end that sleep.
 * @type {(id: string, can: Rights) => Promise<void>}
 */
export async function retryNow(id, can) {
  // The bulk action also starts held retries, but requires the permission to write.
  const { done, taken, refusals } = await (can.write
    ? post('/jobs/bulk', { action: 'retry', ids: [id] })
    : post(`/executions/retry${query({ job: id })}`));
  if (!done && !taken) {
    throw new Error(refusals?.[0]?.detail ?? 'The job has no retry that is waiting for its backoff.');
  }
}
