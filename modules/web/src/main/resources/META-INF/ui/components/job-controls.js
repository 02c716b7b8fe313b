// The requests behind "Pause" and "Retry now".
import { ApiError, apiEvents, post } from '../lib/api.js';
import { query } from '../lib/links.js';

/**
 * Pauses jobs and holds their retries. During an upgrade, the request can reach a node that can't hold them.
 * @type {(url: string, body?: object) => Promise<any>}
 */
export async function pause(url, body) {
  try {
    return await post(url, { ...body, hold_retries: true });
  } catch (error) {
    if (!(error instanceof ApiError && error.errors.some(each => each.pointer === '/hold_retries'))) {
      throw error;
    }
  }
  const response = await post(url, body);
  apiEvents.onWarning('retries continue during this pause, because the server is older than release 1.4');
  return response;
}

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
