import http from 'node:http';
import https from 'node:https';
import type { Socket } from 'node:net';
import { performance } from 'node:perf_hooks';
import type { TLSSocket } from 'node:tls';
import { urlToHttpOptions } from 'node:url';
import { IS_WORKERD } from '../runtime/workerd.js';
import type { ClientOptions } from './client-options.js';
import { parseProxy, tunnelAgent } from './proxy.js';
import { startResponseTimer } from './response-timer.js';

/** The server closes a connection after 60 s without a request, so the client must drop it earlier. */
const IDLE_TIMEOUT_MS = 30_000;
const MAX_CONNECTIONS = 64;
const MAX_RESPONSE_BYTES = 512 * 1024 * 1024 - 1024;
/** One value of the `Warning` header. A proxy, or workerd, joins several with commas. */
const WARNING = /\d{3} \S+ "(?:[^"\\]|\\.)*"/g;

export interface HttpRequest {
  method: string;
  target: string;
  headers: Record<string, string>;
  body?: string | undefined;
  /** A poll or a lease report, which must neither occupy nor wait for one of the limited connections. */
  urgent: boolean;
  /** Whether waiting for a connection counts toward the time limit even while the node serves other requests. */
  countsQueueTime: boolean;
}

export interface HttpResponse {
  kind: 'response';
  status: number;
  headers: http.IncomingHttpHeaders;
  warnings: string[];
  body: string;
}

export type HttpResult = HttpResponse | { kind: 'failure'; reason: string; mayHaveArrived: boolean };

export interface OpenAttempt {
  /** Never rejects. `queuedMs` is the time spent waiting for a connection that doesn't count toward the limit. */
  result: Promise<HttpResult & { queuedMs: number }>;
  abort(): void;
}

/** Is told when an attempt has had no response for `afterMs`. The attempt stays open. */
export interface SilenceListener {
  afterMs: number;
  onSilence(queuedMs: number): void;
}

/** Returns whether a node or a proxy is temporarily unavailable. */
export function isUnavailable(status: number): boolean {
  return status === 502 || status === 503 || status === 504;
}

/** The connections to one URL. */
export class Connection {
  readonly url: string;
  /** Lets another thread connect in the same way. Undefined if the application creates the agents. */
  readonly agentOptions: https.AgentOptions | undefined;
  /** Passing the URL itself would convert it again for each request. */
  readonly #address: http.RequestOptions;
  readonly #prefix: string;
  /** The headers for a proxy that forwards plain HTTP. */
  readonly #proxyHeaders: Record<string, string> | undefined;
  /** Names the proxy in failures. */
  readonly #route: string = '';
  readonly #agent: http.Agent;
  readonly #urgentAgent: http.Agent;
  /** When a request on one of the limited connections last succeeded. */
  #lastServed = 0;
  /** How many requests use or await one of the limited connections. */
  #limitedRequests = 0;

  constructor(url: string, { ca, cert, key, proxy: proxyUrl, createAgent }: ClientOptions) {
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
    const options = {
      keepAlive: true,
      timeout: IDLE_TIMEOUT_MS,
      ca,
      cert,
      key,
      proxyEnv: proxyUrl ? undefined : proxyEnv,
    };
    const route = proxyUrl ? { HTTP_PROXY: proxyUrl, HTTPS_PROXY: proxyUrl } : proxyEnv && { ...proxyEnv };
    this.agentOptions = createAgent ? undefined : { ca, cert, key, proxyEnv: route };
    let create = createAgent ?? ((all: https.AgentOptions) => new Agent(all));
    if (proxyUrl) {
      if (createAgent) {
        throw new TypeError('Both proxy and createAgent are set; expected only one of them');
      }
      const proxy = parseProxy(proxyUrl);
      this.#route = ` (through the proxy ${proxy.host}:${proxy.port})`;
      if (base.protocol === 'https:') {
        create = (all) => tunnelAgent(proxy, base, all);
      } else {
        this.#address = { protocol: 'http:', hostname: proxy.host, port: proxy.port };
        this.#prefix = this.url;
        this.#proxyHeaders = { ...proxy.headers, host: base.host };
      }
    }
    this.#agent = create({ ...options, maxSockets: MAX_CONNECTIONS });
    this.#urgentAgent = create(options);
  }

  /** Whether a request that isn't urgent would have to wait for a connection. */
  get isSaturated(): boolean {
    return this.#limitedRequests >= this.#agent.maxSockets;
  }

  /** Starts one attempt, which fails after `timeoutMs`, or if it has no connection yet when it counts as silent. */
  send(own: HttpRequest, timeoutMs: number, silence?: SilenceListener): OpenAttempt {
    const { urgent, countsQueueTime } = own;
    const request = this.#create(own);
    const { promise: result, resolve } = Promise.withResolvers<HttpResult & { queuedMs: number }>();
    // The requests of workerd have no socket that shows when they are sent.
    let mayHaveArrived = IS_WORKERD;
    let isOver = false;
    const created = performance.now();
    let fixedStart = urgent || countsQueueTime ? created : undefined;
    const start = () => fixedStart ?? Math.max(created, this.#lastServed);
    const finish = (ended: HttpResult) => {
      if (!isOver) {
        isOver = true;
        cancelTimer();
        resolve(Object.assign(ended, { queuedMs: start() - created }));
        this.#onEnd(request, urgent, ended);
      }
    };
    const fail = (reason: string) => {
      finish({ kind: 'failure', reason: reason + this.#route, mayHaveArrived });
      request.destroy();
    };
    const expire = (afterMs: number) => {
      const hasConnection = request.socket || IS_WORKERD;
      if (request.reusedSocket && afterMs === firstMs) {
        this.#closeIdle();
      }
      if (hasConnection && afterMs < timeoutMs) {
        cancelTimer = startResponseTimer(timeoutMs, start, () => expire(timeoutMs));
        silence?.onSilence(start() - created);
      } else {
        fail(`no ${hasConnection ? 'response' : 'free connection'} within ${Math.round(afterMs)} ms`);
      }
    };
    const firstMs = Math.min(timeoutMs, silence?.afterMs ?? Infinity);
    let cancelTimer = startResponseTimer(firstMs, start, () => expire(firstMs));
    request.on('socket', (socket) => {
      fixedStart = start();
      this.#whenOpen(request, socket, () => {
        mayHaveArrived = true;
      });
    });
    request.on('error', (error: NodeJS.ErrnoException) => fail(error.message || error.code || error.name));
    request.on('response', (response) => read(response, finish, fail));
    request.end(own.body);
    this.#limitedRequests += urgent ? 0 : 1;
    return { result, abort: () => fail('aborted') };
  }

  #create({ method, target, headers: own, urgent }: HttpRequest): http.ClientRequest {
    const { protocol, hostname, port } = this.#address;
    const path = this.#prefix + target;
    const headers = this.#proxyHeaders ? { ...this.#proxyHeaders, ...own } : own;
    const agent = urgent ? this.#urgentAgent : this.#agent;
    return (protocol === 'https:' ? https : http).request({ protocol, hostname, port, method, path, headers, agent });
  }

  #whenOpen(request: http.ClientRequest, socket: Socket, action: () => void): void {
    const isSecure = this.#address.protocol === 'https:';
    // The socket of a tunnel is never `connecting`, so only its handshake shows whether it is open.
    const isOpen =
      request.reusedSocket ||
      (isSecure && this.#route ? Boolean((socket as TLSSocket).getFinished()) : !socket.connecting);
    isOpen ? action() : socket.once(isSecure ? 'secureConnect' : 'connect', action);
  }

  #onEnd(request: http.ClientRequest, urgent: boolean, result: HttpResult): void {
    this.#limitedRequests -= urgent ? 0 : 1;
    if (result.kind === 'failure') {
      return;
    }
    if (!urgent && result.status < 429) {
      this.#lastServed = performance.now();
    } else if (isUnavailable(result.status) && !IS_WORKERD) {
      // A load balancer chooses another node only for a new connection.
      request.socket?.destroy();
      this.#closeIdle();
    }
  }

  /** The idle connections may lead to the same node, or through a NAT or a load balancer that has forgotten them. */
  #closeIdle(): void {
    for (const { freeSockets = {} } of [this.#agent, this.#urgentAgent]) {
      for (const socket of Object.values(freeSockets).flat()) {
        socket?.destroy();
      }
    }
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
    const warnings = headers.warning ? (headers.warning.match(WARNING) ?? [headers.warning]) : [];
    finish({ kind: 'response', status, headers, warnings, body: Buffer.concat(chunks).toString() });
  });
}
