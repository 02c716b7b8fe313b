import { inspect } from 'node:util';
import { hasSchedule, type JobInput, withTextDelay } from '../api/job-input.js';
import { type IdempotentOptions, once, type RequestOptions } from '../api/request.js';
import type { BatchResult, Job, JobReceipt, JobResult } from '../api/schemas.js';
import { ApiError, UnavailableError } from '../errors/errors.js';
import { Batcher, MAX_CHARACTERS, MAX_ITEMS, sizeOf } from '../http/batcher.js';
import { abortable } from '../http/timing.js';
import type { Answer, Transport } from '../http/transport.js';
import { encodeRequest } from '../json/json.js';
import { type CallerSpan, currentSpan, inSpan } from '../runtime/trace-context.js';
import { CreateOrder, keyOf, keysOf } from './create-order.js';
import { nextJobId } from './job-ids.js';

/** This many creates start as two batches, so that the server reads one while it stores the other. */
const MIN_SPLIT_CREATES = 32;
/** After this time, a finished job may be purged, and its ID no longer identifies a retry. */
const SHORTEST_RETENTION_MS = 60_000;
/** The keys that need no escaping in JSON or in a header. */
const PLAIN_KEY = /^[\w.:@/+=~-]{1,255}$/;

interface PendingCreate {
  json: string;
  /** Undefined if the job has a generated ID, which identifies a retry. */
  idempotencyKey: string | undefined;
  /** Whether the caller needs only a receipt instead of the whole job. */
  minimal: boolean;
  signal: AbortSignal | undefined;
  span: CallerSpan | undefined;
  resolve(answer: Answer<JobReceipt>): void;
  reject(error: unknown): void;
}

/** Consecutive creates with one key that wait for the same request. */
interface Group {
  creates: PendingCreate[];
  characters: number;
}

export function encodeJob(job: JobInput): string {
  return encodeRequest(withTextDelay(job), Boolean(job?.handler));
}

/** Returns the part of a batch's result that answers a call, or undefined if the call must be sent again. */
function answerTo({ minimal }: PendingCreate, result: JobResult | undefined): Answer<JobReceipt> | undefined {
  const body = minimal && result?.id !== undefined ? (result as JobReceipt) : result?.job;
  return result && body && { status: result.status, body };
}

const generatedFlag = (idempotencyKey: string | undefined) => (idempotencyKey === undefined ? '1' : '0');

/**
 * Creates jobs, and combines concurrent calls into batches. Each job keeps its own idempotency key or ID in a batch, so
 * a job that the batch didn't store can safely be sent again by itself. That gives it the error or the retries of a
 * single request.
 */
export class JobCreator {
  readonly #transport: Transport;
  readonly #batcher = new Batcher<PendingCreate>((creates) => this.#send(creates), MIN_SPLIT_CREATES);
  readonly #order = new CreateOrder();
  readonly #openGroups = new Map<string, Group>();

  constructor(transport: Transport) {
    this.#transport = transport;
  }

  async create(job: JobInput, options: IdempotentOptions = {}): Promise<Answer<Job>> {
    return this.#submit(job, once(options, this.#transport.timeoutMs), false) as Promise<Answer<Job>>;
  }

  enqueue(job: JobInput, given: IdempotentOptions = {}): Promise<Answer<JobReceipt>> {
    if (typeof job !== 'object' || job === null || Symbol.iterator in job || job instanceof Promise) {
      throw new TypeError(`The job is ${inspect(job, { depth: -1 })}; expected one object, such as { queue, handler }`);
    }
    const timeoutMs = given.timeoutMs ?? this.#transport.timeoutMs;
    // Only a key distinguishes a retry from another call with the same ID or unique key.
    const needsKey = typeof (job.id ?? job.unique_key) === 'string' || timeoutMs > SHORTEST_RETENTION_MS;
    const options = needsKey ? once(given, timeoutMs) : given;
    // With a key, a repeated call must have the same body.
    const id = job.id ?? (options.idempotencyKey === undefined ? nextJobId() : undefined);
    const delay = hasSchedule(job) ? job.delay : '0s';
    // Adding fields after a spread is several times slower.
    return this.#submit(Object.assign({}, job, { id, delay }), options, true);
  }

  #submit(job: JobInput, options: IdempotentOptions, minimal: boolean): Promise<Answer<JobReceipt>> {
    const json = encodeJob(job);
    const { idempotencyKey, signal, timeoutMs } = options;
    if (timeoutMs !== undefined || (idempotencyKey !== undefined && !PLAIN_KEY.test(idempotencyKey))) {
      return this.inOrder([job], options, () =>
        this.#transport.exchange<JobReceipt>('POST', '/jobs', {
          json,
          generatedIds: generatedFlag(idempotencyKey),
          idempotencyKey,
          minimal,
          signal,
          timeoutMs,
          repeatable: true,
        }),
      );
    }
    signal?.throwIfAborted();
    const key = keyOf(job);
    const created = new Promise<Answer<JobReceipt>>((resolve, reject) => {
      const create = { json, idempotencyKey, minimal, signal, span: currentSpan(), resolve, reject };
      key === undefined ? this.#batcher.add(create) : this.#addToGroup(key, create);
    });
    return abortable(created, signal);
  }

  /** Sends a request that creates `jobs` after the earlier ones that share a concurrency key with them. */
  inOrder<T>(jobs: readonly JobInput[], options: RequestOptions, send: () => Promise<T>): Promise<T> {
    const keys = keysOf(jobs);
    keys.forEach((key) => this.#openGroups.delete(key));
    return keys.length === 0
      ? send()
      : abortable(this.#order.append(keys, options.timeoutMs ?? this.#transport.timeoutMs, send), options.signal);
  }

  #addToGroup(key: string, create: PendingCreate): void {
    const open = this.#openGroups.get(key);
    if (open && open.creates.length < MAX_ITEMS && open.characters + sizeOf(create) <= MAX_CHARACTERS) {
      open.creates.push(create);
      open.characters += sizeOf(create);
      return;
    }
    const group = { creates: [create], characters: sizeOf(create) };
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
    for (const create of creates.length > 1 ? await this.#sendBatch(creates) : creates) {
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
      const unanswered = creates.length > 1 ? await this.#sendBatch(creates) : creates;
      await Promise.all(unanswered.map((create) => this.#sendAlone(create)));
    } catch (error) {
      creates.forEach(({ reject }) => reject(error));
    }
  }

  /** Resolves the calls that the batch answers, and returns the others. */
  async #sendBatch(creates: PendingCreate[]): Promise<PendingCreate[]> {
    const elements = creates.map(({ idempotencyKey, json }) =>
      idempotencyKey === undefined ? `{"job":${json}}` : `{"idempotency_key":"${idempotencyKey}","job":${json}}`,
    );
    const minimal = creates.every((create) => create.minimal);
    const generatedIds = creates.map((create) => generatedFlag(create.idempotencyKey)).join('');
    const traceparents = creates.map(({ span }) => span?.traceparent);
    const hasOneCaller = traceparents.every((each) => each === traceparents[0]);
    const request = {
      traceparents: hasOneCaller ? undefined : traceparents,
      json: elements.join('\n'),
      generatedIds,
      contentType: 'application/x-ndjson',
      minimal,
      repeatable: true,
    };
    try {
      const { results } = await inSpan(hasOneCaller ? creates[0]?.span : undefined, () =>
        this.#transport.send<BatchResult>('POST', '/jobs/batch?separate=true', request),
      );
      const unanswered: PendingCreate[] = [];
      creates.forEach((create, index) => {
        const answer = answerTo(create, results[index]);
        answer ? create.resolve(answer) : unanswered.push(create);
      });
      return unanswered;
    } catch (error) {
      if (!(error instanceof ApiError)) {
        throw error;
      }
      return creates;
    }
  }

  #sendAlone({ json, idempotencyKey, minimal, signal, span, resolve, reject }: PendingCreate): Promise<void> {
    const generatedIds = generatedFlag(idempotencyKey);
    const request = { json, idempotencyKey, generatedIds, minimal, signal, repeatable: true };
    return inSpan(span, () => this.#transport.exchange<JobReceipt>('POST', '/jobs', request)).then(resolve, reject);
  }
}
