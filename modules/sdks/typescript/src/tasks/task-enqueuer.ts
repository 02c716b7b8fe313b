import type { IdempotentOptions } from '../api/request.js';
import { abortable } from '../http/timing.js';
import { keyOf } from '../resources/create-order.js';
import type { EnqueuedJob, Jobs } from '../resources/jobs.js';
import { sharedByCalls } from '../runtime/workerd.js';
import { checkTask, type UntypedTask } from './task.js';
import { checkOptions, type OneTimeOptions, requestOf } from './task-options.js';
import { storable } from './validation.js';

export type EnqueueOptions = OneTimeOptions & IdempotentOptions;

/** Validates and enqueues the jobs of tasks. Asynchronous validation doesn't reorder the jobs of a concurrency key. */
export class TaskEnqueuer {
  readonly #jobs: Jobs;
  /** By concurrency key: resolves when the last waiting call has been passed on or rejected. */
  readonly #turns = sharedByCalls(() => new Map<string, Promise<unknown>>());

  constructor(jobs: Jobs) {
    this.#jobs = jobs;
  }

  async enqueue(task: UntypedTask, payload: unknown, options: EnqueueOptions = {}): Promise<EnqueuedJob> {
    checkTask(task);
    checkOptions(options);
    const { signal, timeoutMs, idempotencyKey, ...fields } = options;
    const { uniqueKey } = task;
    const { copy, pending } = storable(task, 'payload', payload);
    // If the next line throws, nothing else awaits the validation.
    pending?.catch(() => {});
    const request = requestOf(task, copy, fields, uniqueKey && (() => uniqueKey(payload as never)));
    const send = () => this.#jobs.enqueue(request, { signal, timeoutMs, idempotencyKey });
    const key = keyOf(request);
    const turns = this.#turns();
    const earlier = key === undefined ? undefined : turns.get(key);
    if (!pending && !earlier) {
      return send();
    }
    const ready = abortable(Promise.all([earlier, pending]), signal);
    const sent = ready.then(send);
    if (key !== undefined) {
      const turn: Promise<unknown> = Promise.allSettled([earlier, ready]).then(
        () => turns.get(key) === turn && turns.delete(key),
      );
      turns.set(key, turn);
    }
    return sent;
  }
}
