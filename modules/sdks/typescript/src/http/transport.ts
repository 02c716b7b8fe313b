import { performance } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { type ApiRequest, headersOf, inRange, path, queryString } from '../api/request.js';
import type { Problem } from '../api/schemas.js';
import { apiError, ScheduledDbError, UnavailableError } from '../errors/errors.js';
import { decode, encodeRequest } from '../json/json.js';
import { currentSpan } from '../runtime/trace-context.js';
import { boundedWarnings } from '../runtime/warnings.js';
import type { ClientOptions } from './client-options.js';
import { Connection, type HttpRequest, type HttpResult } from './connection.js';
import { LeaderFinder } from './leader-finder.js';

export const MAX_TIMEOUT_MS = 86_400_000;
/** The length of a long poll. It stays below 15 seconds, a common response timeout of proxies. */
export const WAIT_MS = 10_000;
const FIRST_BACKOFF_MS = 50;
const MAX_BACKOFF_MS = 2000;
const UNAVAILABLE = [502, 503, 504];

export interface TransportRequest extends ApiRequest {
  /** The body, if it is already encoded. */
  json?: string;
  contentType?: string;
  /** Lets the response omit the created jobs. Release 1.1 includes them anyway. */
  minimal?: boolean;
  /** Marks with a 0 or 1 per job the IDs that only this request's retries can repeat. */
  generatedIds?: string;
  /** The span of each job of a batch. Release 1.2 ignores them. */
  traceparents?: (string | undefined)[] | undefined;
  /** How many leases a poll accepts beyond its `max`. Releases before 1.4 ignore it. */
  prefetch?: number;
  /** How long the server may hold the request before it responds. That time doesn't count toward the limit. */
  waitMs?: number;
  /** Goes to the leader although it has `waitMs`, which must be short. */
  prefersLeader?: boolean;
  /** Doesn't wait for one of the connections that the application's requests share. Implied by `waitMs`. */
  urgent?: boolean;
  /** Omits the namespace from the path. */
  global?: boolean;
}

/** A successful response. */
export interface Answer<T> {
  status: number;
  body: T;
}

type Response = Extract<HttpResult, { kind: 'response' }>;

/**
 * Sends requests to a cluster. It tries the nodes in turn, and backs off after each full round.
 *
 * A request starts at the leader, if that is known, unless a silent node would cost it more than one short attempt. So
 * long polls and requests that can't be repeated stay on the client's own node, and a frozen leader doesn't hold all.
 */
export class Transport {
  readonly timeoutMs: number;
  /** Is the same for all clients that have the same nodes. */
  readonly cluster: string;
  readonly #nodes: Connection[];
  readonly #prefix: string;
  readonly #headers: Record<string, string> = { accept: 'application/json', 'user-agent': 'scheduled-db-typescript' };
  readonly onWarning: (message: string) => void;
  readonly #finder: LeaderFinder;
  /** The client's own node, which changes when it fails. The random start spreads clients over the nodes. */
  #preferred: number;

  constructor(options: ClientOptions) {
    const { SCHEDULED_DB_URL, SCHEDULED_DB_KEY, SCHEDULED_DB_NAMESPACE } = process.env;
    const urls = [options.url ?? (SCHEDULED_DB_URL || 'http://localhost:8080')].flat();
    this.#nodes = urls.flatMap((url) => url.split(',')).map((url) => new Connection(url.trim(), options));
    if (this.#nodes.length === 0) {
      throw new TypeError('url is an empty list; expected at least one node');
    }
    this.cluster = this.#nodes
      .map(({ url }) => url)
      .sort()
      .join();
    for (const [name, value] of Object.entries(options.headers ?? {})) {
      this.#headers[name.toLowerCase()] = value;
    }
    this.#preferred = Math.floor(Math.random() * this.#nodes.length);
    const namespace = options.namespace ?? (SCHEDULED_DB_NAMESPACE || 'default');
    this.#prefix = namespace === 'default' ? '' : path`/namespaces/${namespace}`;
    const apiKey = (options.apiKey ?? SCHEDULED_DB_KEY)?.trim();
    if (apiKey) {
      this.#headers.authorization = `Bearer ${apiKey}`;
    }
    this.timeoutMs = inRange('timeoutMs', options.timeoutMs ?? 10_000, 1, MAX_TIMEOUT_MS);
    this.onWarning = options.onWarning ?? boundedWarnings();
    this.#finder = new LeaderFinder(this.#nodes, this.#headers);
  }

  get knowsLeader(): boolean {
    return this.#finder.leader !== undefined;
  }

  async send<T>(method: string, route: string, request: TransportRequest = {}): Promise<T> {
    return (await this.exchange<T>(method, route, request)).body;
  }

  async exchange<T>(method: string, route: string, request: TransportRequest): Promise<Answer<T>> {
    const { signal, waitMs = 0 } = request;
    const http = this.#prepare(method, route, request);
    const timeoutMs = inRange('timeoutMs', request.timeoutMs ?? this.timeoutMs, 1, MAX_TIMEOUT_MS);
    let deadline = performance.now() + timeoutMs;
    const repeatable = request.repeatable ?? (method !== 'POST' || request.idempotencyKey !== undefined);
    // Silence must leave time for another node, or for a new connection to the only URL.
    const isOnlyUrl = this.#nodes.length === 1;
    let attemptMs = repeatable && !(isOnlyUrl && hasOwnWait(request)) ? timeoutMs / 3 : Infinity;
    const failures: Record<string, string> = {};
    let mayHaveBeenApplied = false;
    const prefersLeader = request.prefersLeader ?? (repeatable && request.waitMs === undefined && !hasOwnWait(request));
    const leader = prefersLeader ? this.#finder.leader : undefined;
    for (let attempt = 1, index = leader ?? this.#preferred; ; attempt++, index = (index + 1) % this.#nodes.length) {
      signal?.throwIfAborted();
      const node = this.#nodes[index] as Connection;
      const start = performance.now();
      const result = await node.send(http, Math.max(1, Math.min(attemptMs, deadline - start)) + waitMs);
      deadline += result.queuedMs + Math.min(waitMs, performance.now() - start);
      signal?.throwIfAborted();
      if (result.kind === 'response' && result.status !== 429 && !UNAVAILABLE.includes(result.status)) {
        this.#preferred = leader === undefined ? index : this.#preferred;
        this.#finder.onResponse(index, result);
        return { status: result.status, body: this.#read(result, node, mayHaveBeenApplied) as T };
      }
      if (isOnlyUrl && result.kind === 'failure' && result.timedOut) {
        // The node may only be slow.
        attemptMs = Infinity;
      }
      const quota = result.kind === 'response' && result.status === 429 ? problemOf(result) : undefined;
      failures[node.url] = result.kind === 'failure' ? result.reason : problemOf(result).detail;
      mayHaveBeenApplied ||= method !== 'GET' && (result.kind === 'failure' ? result.mayHaveArrived : !quota);
      if (!quota) {
        this.#onFailure(index);
      }
      // A quota applies on all nodes, so trying the next one at once wouldn't help.
      const pauseMs = quota || attempt % this.#nodes.length === 0 ? backoffMs(attempt, result) : 0;
      if ((mayHaveBeenApplied && !repeatable) || performance.now() + pauseMs + timeoutMs / 20 >= deadline) {
        throw quota ? apiError(quota, mayHaveBeenApplied) : new UnavailableError(failures, mayHaveBeenApplied);
      }
      await pause(pauseMs, signal);
    }
  }

  #onFailure(index: number): void {
    this.#finder.onFailure(index);
    if (this.#preferred === index) {
      this.#preferred = (index + 1) % this.#nodes.length;
    }
  }

  #prepare(method: string, route: string, request: TransportRequest): HttpRequest {
    const body = request.json ?? (request.body === undefined ? undefined : encodeRequest(request.body));
    const headers = Object.assign({}, this.#headers, headersOf(request));
    if (body !== undefined) {
      headers['content-type'] = request.contentType ?? 'application/json';
      headers['content-length'] = String(Buffer.byteLength(body));
    }
    if (request.generatedIds?.includes('1')) {
      headers['scheduled-db-generated-ids'] = request.generatedIds;
    }
    if (request.prefetch) {
      headers['scheduled-db-prefetch'] = String(request.prefetch);
    }
    if (request.minimal) {
      headers.prefer = 'return=minimal';
    }
    const target = (request.global ? '' : this.#prefix) + route + queryString(request.query);
    const urgent = request.urgent ?? request.waitMs !== undefined;
    // Polls and reports serve many handlers.
    const span = urgent ? undefined : currentSpan();
    if (span) {
      headers.traceparent = span.traceparent;
    }
    if (request.traceparents) {
      headers['scheduled-traceparents'] = request.traceparents.join();
    }
    return {
      method,
      target,
      headers,
      body,
      urgent,
      countsQueueTime: request.timeoutMs !== undefined,
      signal: request.signal,
    };
  }

  #read(response: Response, node: Connection, mayHaveBeenApplied: boolean): unknown {
    if (response.status >= 300) {
      throw apiError(problemOf(response), mayHaveBeenApplied);
    }
    for (const warning of response.warnings) {
      this.onWarning(warning.replace(/^299 - "(.*)"$/, '$1').replace(/\\(.)/g, '$1'));
    }
    try {
      return response.status === 204 ? undefined : decode(response.body);
    } catch (cause) {
      throw new ScheduledDbError(`The response from ${node.url} is not JSON. Is this a Scheduled-DB node?`, { cause });
    }
  }
}

/** Returns whether the application has asked the server to wait, within the request's time limit. */
function hasOwnWait({ query, body, waitMs }: TransportRequest): boolean {
  return waitMs === undefined && [query, body].some((fields) => Object(fields).wait !== undefined);
}

/** Waits until `ms` have passed or `signal` is aborted. */
export async function pause(ms: number, signal: AbortSignal | undefined): Promise<void> {
  if (ms > 0) {
    await sleep(ms, undefined, { signal }).catch(() => {});
  }
}

/** Returns the problem in an error response, or describes the response if it comes from a proxy. */
function problemOf({ status, body }: Response): Problem {
  try {
    const problem = JSON.parse(body) as Problem;
    if (typeof problem.detail === 'string') {
      return { ...problem, status };
    }
  } catch {
    // The body is described below.
  }
  return { type: 'about:blank', title: `Status ${status}`, status, detail: `status ${status} ${body.slice(0, 200)}` };
}

/** Returns an exponential backoff with jitter, which is at least the response's `Retry-After`. */
function backoffMs(attempt: number, result: HttpResult): number {
  const retryAfterMs = result.kind === 'response' ? Number(result.headers['retry-after']) * 1000 || 0 : 0;
  const half = Math.min(MAX_BACKOFF_MS, FIRST_BACKOFF_MS * 2 ** attempt) / 2;
  return Math.max(retryAfterMs, half) + Math.random() * half;
}
