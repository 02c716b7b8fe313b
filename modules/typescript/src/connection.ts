import http from 'node:http';
import https from 'node:https';
import { performance } from 'node:perf_hooks';
import { urlToHttpOptions } from 'node:url';
import { startResponseTimer } from './response-timer.js';
import type { ClientOptions } from './transport.js';

/** The server closes a connection after 60 s without a request, so the client must drop it earlier. */
const IDLE_TIMEOUT_MS = 30_000;
const MAX_CONNECTIONS = 64;
const MAX_RESPONSE_BYTES = 512 * 1024 * 1024 - 1024;

export interface HttpRequest {
  method: string;
  target: string;
  headers: Record<string, string>;
  body: string | undefined;
  /** A poll or a lease report, which must neither occupy nor wait for one of the limited connections. */
  urgent: boolean;
  /** Whether waiting for a connection counts toward the time limit even while the node serves other requests. */
  countsQueueTime: boolean;
  signal: AbortSignal | undefined;
}

export type HttpResult =
  | { kind: 'response'; status: number; headers: http.IncomingHttpHeaders; warnings: string[]; body: string }
  | { kind: 'failure'; reason: string; mayHaveArrived: boolean };

/** The connections to one node. */
export class Connection {
  readonly url: string;
  /** Passing the URL itself would convert it again for each request. */
  readonly #address: http.RequestOptions;
  readonly #prefix: string;
  readonly #agent: http.Agent;
  readonly #urgentAgent: http.Agent;
  /** When a request on one of the limited connections last succeeded. */
  #lastServed = 0;

  constructor(url: string, { ca, cert, key, createAgent }: ClientOptions) {
    const base = URL.canParse(url) ? new URL(url) : undefined;
    if (base?.username || base?.password) {
      throw new TypeError(`The URL of ${base.host} must not contain credentials; use the option apiKey`);
    }
    if (!base || !/^https?:$/.test(base.protocol) || base.search || base.hash) {
      throw new TypeError(`"${url}" is not a node's URL; expected one such as http://localhost:8080`);
    }
    this.#address = urlToHttpOptions(base);
    this.#prefix = base.pathname.replace(/\/+$/, '');
    this.url = base.href.replace(/\/+$/, '');
    if ((cert === undefined) !== (key === undefined)) {
      throw new TypeError(
        `${cert === undefined ? 'cert' : 'key'} is missing; a client certificate needs both cert and key`,
      );
    }
    const { Agent, globalAgent } = base.protocol === 'https:' ? https : http;
    // Node.js applies NODE_USE_ENV_PROXY only to its global agents.
    const proxyEnv = (globalAgent as { options?: { proxyEnv?: NodeJS.ProcessEnv } }).options?.proxyEnv;
    const options = { keepAlive: true, timeout: IDLE_TIMEOUT_MS, ca, cert, key, proxyEnv };
    const create = createAgent ?? ((all: https.AgentOptions) => new Agent(all));
    this.#agent = create({ ...options, maxSockets: MAX_CONNECTIONS });
    this.#urgentAgent = create(options);
  }

  /** Makes one attempt, which ends after `timeoutMs` or when the request's signal is aborted. */
  send(
    { method, target, headers, body, urgent, countsQueueTime, signal }: HttpRequest,
    timeoutMs: number,
  ): Promise<HttpResult & { queuedMs: number }> {
    return new Promise((resolve) => {
      const { protocol, hostname, port } = this.#address;
      const isSecure = protocol === 'https:';
      const path = this.#prefix + target;
      const agent = urgent ? this.#urgentAgent : this.#agent;
      const request = (isSecure ? https : http).request({ protocol, hostname, port, method, path, headers, agent });
      let mayHaveArrived = false;
      const created = performance.now();
      let fixedStart = urgent || countsQueueTime ? created : undefined;
      const start = () => fixedStart ?? Math.max(created, this.#lastServed);
      const finish = (result: HttpResult) => {
        cancelTimer();
        signal?.removeEventListener('abort', abort);
        resolve(Object.assign(result, { queuedMs: start() - created }));
        if (!urgent && result.kind === 'response' && result.status < 429) {
          this.#lastServed = performance.now();
        }
      };
      const fail = (reason: string) => {
        finish({ kind: 'failure', reason, mayHaveArrived });
        request.destroy();
      };
      const abort = () => fail('aborted');
      const cancelTimer = startResponseTimer(timeoutMs, start, () =>
        fail(`no ${request.socket ? 'response' : 'free connection'} within ${Math.round(timeoutMs)} ms`),
      );
      signal?.addEventListener('abort', abort);
      request.on('socket', (socket) => {
        fixedStart = start();
        mayHaveArrived = request.reusedSocket || !socket.connecting;
        if (!mayHaveArrived) {
          socket.once(isSecure ? 'secureConnect' : 'connect', () => {
            mayHaveArrived = true;
          });
        }
      });
      request.on('error', (error: NodeJS.ErrnoException) => fail(error.message || error.code || error.name));
      request.on('response', (response) => read(response, finish, fail));
      request.end(body);
    });
  }
}

function read(response: http.IncomingMessage, finish: (result: HttpResult) => void, fail: (reason: string) => void) {
  const chunks: Buffer[] = [];
  let bytes = 0;
  response.on('data', (chunk: Buffer) => {
    chunks.push(chunk);
    bytes += chunk.length;
    if (bytes > MAX_RESPONSE_BYTES) {
      fail(`the response is larger than ${MAX_RESPONSE_BYTES} bytes`);
    }
  });
  response.on('error', () => fail('the connection closed during the response'));
  response.on('end', () => {
    const { statusCode: status = 0, headers } = response;
    const warnings = headers.warning ? (response.headersDistinct.warning ?? []) : [];
    finish({ kind: 'response', status, headers, warnings, body: Buffer.concat(chunks).toString() });
  });
}
