import { performance } from 'node:perf_hooks';
import type { JobInput } from '../api/job-input.js';
import { UnavailableError } from '../errors/errors.js';

/** Returns a job's pair of queue and concurrency key, if it has such a key. */
export function keyOf(job: JobInput): string | undefined {
  return job?.concurrency_key ? `${job.queue ?? ''}/${job.concurrency_key}` : undefined;
}

/** Returns the distinct keys. */
export function keysOf(jobs: readonly JobInput[]): string[] {
  return [...new Set(jobs.flatMap((job) => keyOf(job) ?? []))];
}

/** Sends the requests that create jobs with the same key one after another, including their retries. */
export class CreateOrder {
  /** The last unfinished request of each key. It resolves with its error, if any. */
  readonly #last = new Map<string, Promise<unknown>>();

  /**
   * Sends a request after its predecessors. If it spends `timeoutMs` waiting during an outage, it fails unsent, because
   * the time limits of all waiting requests would otherwise add up.
   */
  append<T>(keys: string[], timeoutMs: number, send: () => Promise<T>): Promise<T> {
    if (keys.length === 0) {
      return send();
    }
    const deadline = performance.now() + timeoutMs;
    const result = Promise.all(keys.map((key) => this.#last.get(key))).then((errors) => {
      const outage = errors.find((error) => error instanceof UnavailableError);
      if (outage && performance.now() > deadline) {
        throw new UnavailableError(outage.nodes, false);
      }
      return send();
    });
    const end = (error?: unknown) => {
      keys.filter((key) => this.#last.get(key) === ended).forEach((key) => this.#last.delete(key));
      return error;
    };
    const ended: Promise<unknown> = result.then(() => end(), end);
    keys.forEach((key) => this.#last.set(key, ended));
    return result;
  }
}
