import { performance } from 'node:perf_hooks';
import { Batcher, MAX_CHARACTERS, MAX_ITEMS } from './batcher.js';
import { CreateOrder, keysOf } from './create-order.js';
import { ApiError, UnavailableError } from './errors.js';
import { encode } from './json.js';
import { type IdempotentOptions, once, type RequestOptions } from './request.js';
import type { BatchResult, Job, JobRequest } from './schemas.js';
import { abortable } from './timing.js';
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

/** Consecutive creates with one key that wait for the same request. */
interface Group {
  creates: PendingCreate[];
  characters: number;
}

export function encodeJob(job: JobRequest): string {
  return encode(job, Boolean(job?.handler));
}

/**
 * Creates jobs, and combines concurrent calls into batches. Each job keeps its own idempotency key in a batch, so a job
 * that the batch didn't store can safely be sent again by itself. That gives it the error or the retries of a single
 * request.
 */
export class JobCreator {
  readonly #transport: Transport;
  readonly #batcher = new Batcher<PendingCreate>((creates) => this.#send(creates));
  readonly #order = new CreateOrder();
  readonly #openGroups = new Map<string, Group>();
  #refusedAt = -Infinity;

  constructor(transport: Transport) {
    this.#transport = transport;
  }

  async create(job: JobRequest, options: IdempotentOptions = {}): Promise<Job> {
    const json = encodeJob(job);
    const { idempotencyKey, signal, timeoutMs } = once(options);
    const isRefused = performance.now() - this.#refusedAt < REFUSAL_PAUSE_MS;
    if (isRefused || timeoutMs !== undefined || !PLAIN_KEY.test(idempotencyKey)) {
      return this.inOrder([job], options, () =>
        this.#transport.send('POST', '/jobs', { json, idempotencyKey, signal, timeoutMs }),
      );
    }
    signal?.throwIfAborted();
    const [key] = keysOf([job]);
    const created = new Promise<Job>((resolve, reject) => {
      const create = { json, idempotencyKey, signal, resolve, reject };
      key === undefined ? this.#batcher.add(create) : this.#addToGroup(key, create);
    });
    return abortable(created, signal);
  }

  /** Sends a request that creates `jobs` after the earlier ones that share a concurrency key with them. */
  inOrder<T>(jobs: readonly JobRequest[], options: RequestOptions, send: () => Promise<T>): Promise<T> {
    const keys = keysOf(jobs);
    keys.forEach((key) => this.#openGroups.delete(key));
    return keys.length === 0
      ? send()
      : abortable(this.#order.append(keys, options.timeoutMs ?? this.#transport.timeoutMs, send), options.signal);
  }

  #addToGroup(key: string, create: PendingCreate): void {
    const open = this.#openGroups.get(key);
    if (open && open.creates.length < MAX_ITEMS && open.characters + create.json.length <= MAX_CHARACTERS) {
      open.creates.push(create);
      open.characters += create.json.length;
      return;
    }
    const group = { creates: [create], characters: create.json.length };
    const close = () => this.#openGroups.get(key) === group && this.#openGroups.delete(key);
    this.#openGroups.set(key, group);
    const sent = this.#order.append([key], this.#transport.timeoutMs, () => {
      close();
      return this.#sendGroup(group.creates.filter(({ signal }) => !signal?.aborted));
    });
    sent.catch((error: unknown) => {
      close();
      group.creates.forEach(({ reject }) => reject(error));
    });
  }

  /** Rejects if the cluster is unavailable. A group of one shares a batch with the creates of other keys. */
  async #sendGroup(creates: PendingCreate[]): Promise<void> {
    const results = creates.length > 1 ? await this.#sendBatch(creates) : [];
    creates.forEach(({ resolve }, index) => results[index]?.job && resolve(results[index].job));
    for (const create of creates.filter((_, index) => !results[index]?.job)) {
      try {
        create.resolve(await new Promise((resolve, reject) => this.#batcher.add({ ...create, resolve, reject })));
      } catch (error) {
        if (error instanceof UnavailableError) {
          throw creates.length > 1 ? new UnavailableError(error.nodes, true) : error;
        }
        create.reject(error);
      }
    }
  }

  async #send(all: PendingCreate[]): Promise<void> {
    all.forEach(({ signal, reject }) => signal?.aborted && reject(signal.reason));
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
