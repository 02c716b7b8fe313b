import { performance } from 'node:perf_hooks';
import { Batcher } from './batcher.js';
import { ApiError } from './errors.js';
import { encode } from './json.js';
import { type IdempotentOptions, once } from './request.js';
import type { BatchResult, Job, JobRequest } from './schemas.js';
import type { Transport } from './transport.js';

/** How long to send creates one by one after a node has refused a batch, as release 1.0 does. */
const REFUSAL_PAUSE_MS = 60_000;
/** The keys that need no escaping in JSON or in a header. */
const PLAIN_KEY = /^[\w.:@/+=~-]{1,255}$/;

interface PendingCreate {
  json: string;
  idempotencyKey: string;
  signal: AbortSignal | undefined;
  resolve(job: Job): void;
  reject(error: unknown): void;
}

/**
 * Creates jobs, and combines concurrent calls into batches. Each job keeps its own idempotency key in a batch, so a job
 * that the batch didn't store can safely be sent again by itself. That gives it the error or the retries of a single
 * request.
 */
export class JobCreator {
  readonly #transport: Transport;
  readonly #batcher = new Batcher<PendingCreate>((creates) => this.#send(creates));
  #refusedAt = -Infinity;

  constructor(transport: Transport) {
    this.#transport = transport;
  }

  async create(job: JobRequest, options: IdempotentOptions = {}): Promise<Job> {
    const json = encode(job);
    const { idempotencyKey, signal, timeoutMs } = once(options);
    const isRefused = performance.now() - this.#refusedAt < REFUSAL_PAUSE_MS;
    if (isRefused || timeoutMs !== undefined || !PLAIN_KEY.test(idempotencyKey)) {
      return this.#transport.send('POST', '/jobs', { json, idempotencyKey, signal, timeoutMs });
    }
    signal?.throwIfAborted();
    let abort = () => {};
    try {
      return await new Promise<Job>((resolve, reject) => {
        abort = () => reject(signal?.reason);
        signal?.addEventListener('abort', abort);
        this.#batcher.add({ json, idempotencyKey, signal, resolve, reject });
      });
    } finally {
      signal?.removeEventListener('abort', abort);
    }
  }

  async #send(all: PendingCreate[]): Promise<void> {
    const creates = all.filter(({ signal }) => !signal?.aborted);
    try {
      const results = creates.length > 1 ? await this.#sendBatch(creates) : [];
      await Promise.all(
        creates.map((create, index) => {
          const job = results[index]?.job;
          return job ? create.resolve(job) : this.#sendAlone(create);
        }),
      );
    } catch (error) {
      creates.forEach(({ reject }) => reject(error));
    }
  }

  /** Returns no results if the batch as a whole was rejected. */
  async #sendBatch(creates: PendingCreate[]): Promise<BatchResult['results']> {
    const elements = creates.map(({ idempotencyKey, json }) => `{"idempotency_key":"${idempotencyKey}","job":${json}}`);
    const json = elements.join('\n');
    const request = { query: { separate: true }, json, contentType: 'application/x-ndjson', repeatable: true };
    try {
      return (await this.#transport.send<BatchResult>('POST', '/jobs/batch', request)).results;
    } catch (error) {
      if (!(error instanceof ApiError)) {
        throw error;
      }
      if (error.status === 403 || (error.status === 400 && error.message.includes('separate'))) {
        this.#refusedAt = performance.now();
      }
      return [];
    }
  }

  #sendAlone({ json, idempotencyKey, signal, resolve, reject }: PendingCreate): Promise<void> {
    return this.#transport.send<Job>('POST', '/jobs', { json, idempotencyKey, signal }).then(resolve, reject);
  }
}
