import { performance } from 'node:perf_hooks';
import type { RequestOptions } from '../api/request.js';
import { NotFoundError } from '../errors/errors.js';
import { pause } from '../http/transport.js';
import { duplicateError, handleRows } from './outbox-rows.js';

const RELAY_WAIT_MS = 30_000;
const FIRST_PAUSE_MS = 50;
const MAX_PAUSE_MS = 500;

export function isMissing(error: unknown): error is NotFoundError {
  return error instanceof NotFoundError && error.code === 'job_not_found';
}

/** Sends a handle's request, and repeats it while its job may still be in the outbox. */
export async function onceRelayed<T>(
  handle: { readonly id: string },
  options: RequestOptions | undefined,
  send: () => Promise<T>,
): Promise<T> {
  const row = handleRows.get(handle);
  if (row?.mayBeDuplicate) {
    throw duplicateError(handle.id);
  }
  if (row?.isReplacement) {
    throw new TypeError(
      `The statement for the job "${handle.id}" is from outbox.replace, so its handle can't distinguish the new job from an earlier one with that ID. Use outbox.enqueue with a new ID to follow a job, or outbox.cancel to cancel this one`,
    );
  }
  const waitMs = Math.min(RELAY_WAIT_MS, options?.timeoutMs ?? Infinity);
  let deadline: number | undefined;
  for (let pauseMs = FIRST_PAUSE_MS; ; pauseMs = Math.min(MAX_PAUSE_MS, pauseMs * 1.5)) {
    try {
      const response = await send();
      handleRows.delete(handle);
      return response;
    } catch (error) {
      if (!row || !isMissing(error)) {
        throw error;
      }
      // The time starts with the first response, because the relay can't send during an outage.
      deadline ??= performance.now() + waitMs;
      if (performance.now() >= deadline) {
        const detail = `The job "${handle.id}" is unknown after ${waitMs / 1000} seconds. Its statement wasn't committed, the job was deleted, or its row is pending or rejected; see scheduled-db relay status`;
        throw new NotFoundError({ ...error.problem, detail });
      }
    }
    await pause(pauseMs, options?.signal);
  }
}
