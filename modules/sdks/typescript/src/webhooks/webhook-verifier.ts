import { inRange } from '../api/request.js';
import { WebhookVerificationError } from '../errors/errors.js';
import { type SignatureCheck, signatureChecks, type VerificationKey } from './signatures.js';
import { type RequestHeaders, WebhookCall } from './webhook-call.js';

export interface VerifierOptions {
  /** How far a call's timestamp may be from the current time. Default: 300. */
  toleranceSeconds?: number | undefined;
  /** The largest body that is read. Default: 2 MiB. */
  maxBodyBytes?: number | undefined;
}

/** The parts of an Express request that the middleware uses. */
interface NodeRequest extends AsyncIterable<Uint8Array> {
  headers: RequestHeaders;
  readableDidRead: boolean;
  body?: unknown;
  rawBody?: unknown;
  webhook?: WebhookCall;
}

type Middleware = (request: NodeRequest, response: { statusCode: number; end(): unknown }, next: Next) => void;
type Next = (error?: unknown) => void;

declare global {
  namespace Express {
    interface Request {
      /** The verified call, on routes that use `WebhookVerifier.express()`. */
      webhook: WebhookCall;
    }
  }
}

/** Verifies that calls and notifications come from your cluster. */
export class WebhookVerifier {
  readonly #checks: SignatureCheck[];
  readonly #toleranceSeconds: number;
  readonly #maxBodyBytes: number;

  /** @param keys one key, or several during a rotation. Throws if one is undefined, as an unset variable is. */
  constructor(keys: VerificationKey | undefined | readonly VerificationKey[], options: VerifierOptions = {}) {
    this.#checks = [keys].flat().flatMap(signatureChecks);
    if (this.#checks.length === 0) {
      throw new TypeError('There is no key to verify calls with; expected a secret or an Ed25519 public key');
    }
    this.#toleranceSeconds = inRange('toleranceSeconds', options.toleranceSeconds ?? 300, 1, 2 ** 31);
    this.#maxBodyBytes = inRange('maxBodyBytes', options.maxBodyBytes ?? 2 * 1024 * 1024, 1, 2 ** 31);
  }

  /** Verifies the unparsed body and the headers of a call. Throws a `WebhookVerificationError` if they are invalid. */
  verify(body: Uint8Array | string, headers: RequestHeaders): WebhookCall {
    if (typeof body !== 'string' && !ArrayBuffer.isView(body)) {
      throw new TypeError('The body has already been parsed; verification needs its original bytes');
    }
    const call = new WebhookCall(typeof body === 'string' ? Buffer.from(body) : body, headers);
    const id = required(call, 'webhook-id');
    const timestamp = required(call, 'webhook-timestamp');
    const signatures = required(call, 'webhook-signature');
    if (!/^\d{1,12}$/.test(timestamp) || Math.abs(Date.now() / 1000 - Number(timestamp)) > this.#toleranceSeconds) {
      throw new WebhookVerificationError(`webhook-timestamp is not within ${this.#toleranceSeconds} s of this clock`);
    }
    const content = Buffer.concat([Buffer.from(`${id}.${timestamp}.`), call.body]);
    if (!this.#checks.some((check) => check(content, signatures))) {
      throw new WebhookVerificationError('No signature matches a key of this verifier');
    }
    return call;
  }

  /** Reads and verifies a Fetch `Request`, as Next.js, Hono and Remix provide it. */
  async verifyRequest(request: Request): Promise<WebhookCall> {
    if (request.bodyUsed) {
      throw new TypeError('The body has already been read; verify the request first, and then read the call');
    }
    return this.verify(await this.#read(request.body ?? []), request.headers);
  }

  /**
   * Returns Express middleware that sets `request.webhook`, or responds with 401 if verification fails. It must come
   * before `express.json()`, which discards the original bytes.
   *
   * @param onRejected receives the reason for each 401
   */
  express(onRejected?: (error: WebhookVerificationError) => void): Middleware {
    const accept = async (request: NodeRequest) => {
      const kept = [request.rawBody, request.body].find((each) => each instanceof Uint8Array);
      if (!kept && request.readableDidRead) {
        throw new TypeError('The body has already been parsed; add this route before express.json()');
      }
      request.webhook = this.verify(kept ?? (await this.#read(request)), request.headers);
    };
    return (request, response, next) => {
      accept(request).then(next, (error: unknown) => {
        if (!(error instanceof WebhookVerificationError)) {
          return next(error);
        }
        response.statusCode = 401;
        response.end();
        onRejected?.(error);
      });
    };
  }

  async #read(body: AsyncIterable<Uint8Array> | Uint8Array[]): Promise<Uint8Array> {
    const chunks: Uint8Array[] = [];
    let bytes = 0;
    for await (const chunk of body) {
      bytes += chunk.length;
      if (bytes > this.#maxBodyBytes) {
        throw new WebhookVerificationError(`The body is larger than maxBodyBytes (${this.#maxBodyBytes})`);
      }
      chunks.push(chunk);
    }
    return Buffer.concat(chunks);
  }
}

function required(call: WebhookCall, header: string): string {
  const value = call.header(header);
  if (!value) {
    throw new WebhookVerificationError(`The header ${header} is missing`);
  }
  return value;
}
