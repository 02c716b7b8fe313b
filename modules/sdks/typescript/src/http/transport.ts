import { setTimeout as sleep } from 'node:timers/promises';
import { type ApiRequest, headersOf, inRange, path, queryString } from '../api/request.js';
import { apiError, ScheduledDbError } from '../errors/errors.js';
import { decode, encodeRequest } from '../json/json.js';
import { currentSpan } from '../runtime/trace-context.js';
import { boundedWarnings } from '../runtime/warnings.js';
import type { DetachedPost } from './blocking-post.js';
import type { ClientOptions } from './client-options.js';
import { Connection, type HttpRequest } from './connection.js';
import { Exchange, type RetryPlan, type Served } from './exchange.js';
import { NodeChoice } from './node-choice.js';
import { problemOf } from './refusals.js';

export const MAX_TIMEOUT_MS = 86_400_000;
/** The length of a long poll for a result. It stays below 15 seconds, a common response timeout of proxies. */
export const WAIT_MS = 10_000;
/** A single hyphen selects all namespaces. */
const NAMESPACE = /^(-|[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)$/;

export interface TransportRequest extends ApiRequest {
  /** The body, if it is already encoded. */
  json?: string;
  contentType?: string;
  /** Lets the response omit the created jobs. */
  minimal?: boolean;
  /** Marks with a 0 or 1 per job the IDs that only this request's retries can repeat. */
  generatedIds?: string;
  /** The span of each job of a batch. */
  traceparents?: (string | undefined)[] | undefined;
  /** How many leases a poll accepts beyond its `max`. */
  prefetch?: number;
  /** Whether the server may delay the response to these reports, because the next poll doesn't wait for it. */
  deferrable?: boolean;
  /** How long the server may hold the request before it responds. That time doesn't count toward the limit. */
  waitMs?: number;
  /** Goes to the leader although it has `waitMs`, which must be short. */
  prefersLeader?: boolean;
  /** Doesn't wait for one of the connections that the application's requests share. Implied by `waitMs`. */
  urgent?: boolean;
  /** Responds with counts, which a repeat gets wrong. It is repeated only after the delay that an election can cause. */
  isBulk?: boolean;
  /** Omits the namespace from the path. */
  global?: boolean;
}

/** A successful response. */
export interface Answer<T> {
  status: number;
  body: T;
}

/**
 * Sends requests to a cluster.
 *
 * A request starts at the leader, if that is known, unless a silent node would cost it more than one short attempt. So
 * long polls and requests that can't be repeated stay on the client's own node, and a frozen leader doesn't hold all.
 */
export class Transport {
  readonly timeoutMs: number;
  /** Is the same for all clients that have the same nodes. */
  readonly cluster: string;
  readonly #prefix: string;
  readonly #headers: Record<string, string> = { accept: 'application/json', 'user-agent': 'scheduled-db-typescript' };
  readonly onWarning: (message: string) => void;
  readonly #choice: NodeChoice;

  constructor(options: ClientOptions) {
    const { SCHEDULED_DB_URL, SCHEDULED_DB_KEY, SCHEDULED_DB_NAMESPACE } = process.env;
    const urls = [options.url ?? (SCHEDULED_DB_URL || 'http://localhost:8080')].flat();
    const nodes = urls.flatMap((url) => url.split(',')).map((url) => new Connection(url.trim(), options));
    if (nodes.length === 0) {
      throw new TypeError('url is an empty list; expected at least one node');
    }
    this.cluster = nodes
      .map(({ url }) => url)
      .sort()
      .join();
    for (const [name, value] of Object.entries(options.headers ?? {})) {
      this.#headers[name.toLowerCase()] = value;
    }
    const namespace = options.namespace ?? (SCHEDULED_DB_NAMESPACE || 'default');
    if (typeof namespace !== 'string' || !NAMESPACE.test(namespace)) {
      throw new TypeError(
        `${options.namespace == null ? 'SCHEDULED_DB_NAMESPACE' : 'namespace'} is "${namespace}"; ` +
          'expected 1 to 63 lowercase letters, digits and hyphens, with no hyphen at either end',
      );
    }
    this.#prefix = namespace === 'default' ? '' : path`/namespaces/${namespace}`;
    const apiKey = (options.apiKey ?? SCHEDULED_DB_KEY)?.trim();
    if (apiKey) {
      this.#headers.authorization = `Bearer ${apiKey}`;
    }
    this.timeoutMs = inRange('timeoutMs', options.timeoutMs ?? 10_000, 1, MAX_TIMEOUT_MS);
    this.onWarning = options.onWarning ?? boundedWarnings();
    this.#choice = new NodeChoice(nodes, this.#headers);
  }

  get knowsLeader(): boolean {
    return this.#choice.leader !== undefined;
  }

  async send<T>(method: string, route: string, request: TransportRequest = {}): Promise<T> {
    return (await this.exchange<T>(method, route, request)).body;
  }

  async exchange<T>(method: string, route: string, request: TransportRequest): Promise<Answer<T>> {
    const http = this.#prepare(method, route, request);
    const served = await new Exchange(this.#choice, http, this.#plan(method, request)).run();
    return { status: served.response.status, body: this.#read(served) as T };
  }

  /** Describes a request outside the namespace for another thread. Returns undefined if that can't connect. */
  detachedPost(route: string, body: object): DetachedPost | undefined {
    const { nodes } = this.#choice;
    const agent = nodes[0]?.agentOptions;
    const { headers, body: json = '' } = this.#prepare('POST', route, { body, global: true, urgent: true });
    return agent && { urls: nodes.map(({ url }) => url + route), agent, headers, body: json };
  }

  #plan(method: string, request: TransportRequest): RetryPlan {
    const { signal, waitMs } = request;
    const timeoutMs = inRange('timeoutMs', request.timeoutMs ?? this.timeoutMs, 1, MAX_TIMEOUT_MS);
    const repeatable = request.repeatable ?? (method !== 'POST' || request.idempotencyKey !== undefined);
    const detectsSilence = repeatable && !hasOwnWait(request);
    const patience = !detectsSilence ? 1 : request.isBulk ? 2 / 3 : 1 / 3;
    const prefersLeader = request.prefersLeader ?? (detectsSilence && waitMs === undefined);
    return { timeoutMs, repeatable, patience, waitMs, prefersLeader, signal };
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
    if (request.deferrable) {
      headers['scheduled-db-deferrable'] = 'true';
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
    return { method, target, headers, body, urgent, countsQueueTime: request.timeoutMs !== undefined };
  }

  #read({ response, url, mayHaveBeenApplied }: Served): unknown {
    if (response.status >= 300) {
      throw apiError(problemOf(response), mayHaveBeenApplied);
    }
    for (const warning of response.warnings) {
      this.onWarning(warning.replace(/^299 - "(.*)"$/, '$1').replace(/\\(.)/g, '$1'));
    }
    try {
      return response.status === 204 ? undefined : decode(response.body);
    } catch (cause) {
      throw new ScheduledDbError(`The response from ${url} is not JSON. Is this a Scheduled-DB node?`, { cause });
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
