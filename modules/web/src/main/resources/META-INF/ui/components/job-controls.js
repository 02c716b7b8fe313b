// The request behind "Retry now", and the texts for the results of controls.
import { post } from '../lib/api.js';
import { plural } from '../lib/format.js';
import { query } from '../lib/links.js';

/** The server stops counting `catch_up_times` and `dropped_times` here. */
const MAX_COUNTED_TIMES = 1_000;

export const IN_FLIGHT = 'an attempt in flight, which may still complete';

/** @type {(total: number) => string} */
const times = total => `${total >= MAX_COUNTED_TIMES ? 'at least ' : ''}${plural(total, 'scheduled time')}`;

/** @type {(catchUp?: number, dropped?: number) => string} is empty if a pause has no scheduled times */
export const describeTimes = (catchUp = 0, dropped = 0) => [
  catchUp > 0 && `The resume runs ${times(catchUp)}.`,
  dropped > 0 && `The pause drops ${times(dropped)}.`,
].filter(Boolean).join(' ');

/** The dialog input that overrides the misfire policy of the jobs. */
export const SKIP_INPUT = { label: 'Skip all scheduled times of the pause', type: 'checkbox' };

/** @type {(skip?: string) => {misfire_policy?: 'skip'}} the request fields for a value of SKIP_INPUT */
export const pausePolicy = skip => skip ? { misfire_policy: 'skip' } : {};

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
