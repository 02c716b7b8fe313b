import type { Envelope, Notification } from '../api/schemas.js';
import { ScheduledDbError } from '../errors/errors.js';
import { decode } from '../json/json.js';
import { guardResult } from '../json/results.js';

/** The headers of a Fetch `Request`, or those of a request in Node.js or Express. */
export type RequestHeaders = { get(name: string): string | null } | Record<string, string | string[] | undefined>;

/** A call from Scheduled-DB. Its signature covers the `id` and the `body`, but no other header. */
export class WebhookCall {
  readonly #headers: RequestHeaders;

  /** Wraps a request without verifying it. Use a `WebhookVerifier` if calls are signed. */
  constructor(
    readonly body: Uint8Array,
    headers: RequestHeaders,
  ) {
    this.#headers = headers;
  }

  /** The `webhook-id`, which stays the same across retries. Use it to detect duplicates. */
  get id(): string {
    return this.header('webhook-id') ?? '';
  }

  header(name: string): string | undefined {
    const headers = this.#headers;
    if (typeof headers.get === 'function') {
      return headers.get(name) ?? undefined;
    }
    const value = Object.entries(headers).find(([key]) => key.toLowerCase() === name.toLowerCase())?.[1];
    return Array.isArray(value) ? value.join(' ') : value;
  }

  text(): string {
    return new TextDecoder().decode(this.body);
  }

  /** Parses the body of a job with `webhook_body: 'raw'`. */
  json<T = unknown>(): T {
    return decode(this.text()) as T;
  }

  /** Parses the default body, which has the job's payload as `data`. `T` is not checked. */
  envelope<T = unknown>(): Envelope & { data: T } {
    const envelope = this.#object<Envelope & { data: T }>('an envelope', 'job_id', 'attempt', 'data');
    envelope.after?.forEach(guardResult);
    return envelope;
  }

  /** Parses a notification in the default format. */
  notification(): Notification {
    return this.#object('a notification', 'event', 'text');
  }

  #object<T>(kind: string, ...fields: string[]): T {
    const value = this.text().startsWith('{') ? this.json<object>() : {};
    if (!fields.every((field) => field in value)) {
      throw new ScheduledDbError(`The body of the call ${this.id} is not ${kind}; read it with json() or text()`);
    }
    return value as T;
  }
}
