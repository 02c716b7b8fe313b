import http from 'node:http';
import https from 'node:https';
import { clearTimeout, setTimeout } from 'node:timers';

/** The server closes a connection after 60 s without a request, so the client must drop it earlier. */
const IDLE_TIMEOUT_MS = 30_000;
const MAX_CONNECTIONS = 64;
const MAX_RESPONSE_BYTES = 512 * 1024 * 1024 - 1024;

export interface HttpRequest {
  method: string;
  target: string;
  headers: Record<string, string>;
  body: string | undefined;
  /** A long poll, which must not occupy one of the limited connections. */
  waits: boolean;
  signal: AbortSignal | undefined;
}

export type HttpResult =
  | { kind: 'response'; status: number; headers: http.IncomingHttpHeaders; warnings: string[]; body: string }
  | { kind: 'failure'; reason: string; mayHaveArrived: boolean };

/** The connections to one node. */
export class Connection {
  readonly url: string;
  readonly #base: URL;
  readonly #agent: http.Agent;
  readonly #pollAgent: http.Agent;

  constructor(url: string, ca: string | undefined) {
    const base = URL.canParse(url) ? new URL(url) : undefined;
    if (base?.username || base?.password) {
      throw new TypeError(`The URL of ${base.host} must not contain credentials; use the option apiKey`);
    }
    if (!base || !/^https?:$/.test(base.protocol) || base.search || base.hash) {
      throw new TypeError(`"${url}" is not a node's URL; expected one such as http://localhost:8080`);
    }
    this.#base = base;
    this.url = base.href.replace(/\/+$/, '');
    const Agent = base.protocol === 'https:' ? https.Agent : http.Agent;
    const options = { keepAlive: true, timeout: IDLE_TIMEOUT_MS, ca };
    this.#agent = new Agent({ ...options, maxSockets: MAX_CONNECTIONS });
    this.#pollAgent = new Agent(options);
  }

  /** Makes one attempt, which ends after `timeoutMs` or when the request's signal is aborted. */
  send({ method, target, headers, body, waits, signal }: HttpRequest, timeoutMs: number): Promise<HttpResult> {
    return new Promise((resolve) => {
      const isSecure = this.#base.protocol === 'https:';
      const path = this.#base.pathname.replace(/\/+$/, '') + target;
      const agent = waits ? this.#pollAgent : this.#agent;
      const request = (isSecure ? https : http).request(this.#base, { method, path, headers, agent });
      let mayHaveArrived = false;
      const finish = (result: HttpResult) => {
        clearTimeout(timer);
        signal?.removeEventListener('abort', abort);
        resolve(result);
      };
      const fail = (reason: string) => {
        finish({ kind: 'failure', reason, mayHaveArrived });
        request.destroy();
      };
      const abort = () => fail('aborted');
      const timer = setTimeout(() => fail(`no response within ${Math.round(timeoutMs)} ms`), timeoutMs);
      signal?.addEventListener('abort', abort);
      request.on('socket', (socket) => {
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
