import { randomUUID } from 'node:crypto';
import { types } from 'node:util';

export interface RequestOptions {
  /** Aborts the request, which may still take effect. */
  signal?: AbortSignal | undefined;
  /** The time limit for all attempts together. Default: the client's `timeoutMs`. */
  timeoutMs?: number | undefined;
}

export interface IdempotentOptions extends RequestOptions {
  /** Makes the request safe to repeat for 24 hours, even after your program restarts. Default: a random key. */
  idempotencyKey?: string | undefined;
}

export interface SendEventOptions extends RequestOptions {
  /** Queues the event behind others with its name, unless this ID was sent before. Without one, the first value wins. */
  id?: string | undefined;
}

export interface RevisionOptions extends RequestOptions {
  /** Applies the change only if the job still has this `revision`. */
  ifRevision?: number | undefined;
}

/** A request to the API. */
export interface ApiRequest extends IdempotentOptions, RevisionOptions {
  query?: object | undefined;
  body?: unknown;
  /** Whether a retry is safe if a node may have received it. Default: true, except for a POST without a key. */
  repeatable?: boolean | undefined;
}

/** Adds a random idempotency key, unless the caller chose one. The server keeps it only for the request's retries. */
export function once<T extends IdempotentOptions>(
  options: T | undefined,
  defaultTimeoutMs: number,
): Partial<T> & { idempotencyKey: string } {
  const seconds = Math.min(Math.ceil((options?.timeoutMs ?? defaultTimeoutMs) / 1000), 86_400);
  // The time comes before the random part, so that the server appends to its index instead of rewriting it.
  const idempotencyKey = options?.idempotencyKey ?? `sdb-retry.${seconds}s.${Date.now().toString(16)}-${randomUUID()}`;
  return { ...(options as T), idempotencyKey };
}

/** A template tag that encodes each value as one path segment, so that no ID can address another resource. */
export function path(parts: TemplateStringsArray, ...segments: string[]): string {
  for (const segment of segments) {
    if (typeof segment !== 'string' || /^\.{0,2}$/.test(segment)) {
      throw new TypeError(`${JSON.stringify(segment)} is not a valid ID or name; expected a string such as "report-1"`);
    }
  }
  return String.raw(parts, ...segments.map(encodeURIComponent));
}

export function queryString(query: object = {}): string {
  const pairs = Object.entries(query).flatMap(([name, value]: [string, unknown]) => {
    if (Array.isArray(value) && value.length === 0) {
      // Omitting the filter would select every job, which is the opposite of what an empty list suggests.
      throw new TypeError(`The filter ${name} is an empty list; give at least one value, or omit the filter`);
    }
    return (value === undefined ? [] : [value].flat()).map(
      (each) => `${name}=${encodeURIComponent(types.isDate(each) ? each.toISOString() : String(each))}`,
    );
  });
  return pairs.length === 0 ? '' : `?${pairs.join('&')}`;
}

export function headersOf({ idempotencyKey, ifRevision }: ApiRequest): Record<string, string> {
  const headers: Record<string, string> = {};
  if (idempotencyKey !== undefined) {
    if (!/^[\x20-\x7e]{1,255}$/.test(idempotencyKey)) {
      throw new TypeError(
        `idempotencyKey is ${JSON.stringify(idempotencyKey)}; expected 1 to 255 printable ASCII characters`,
      );
    }
    headers['idempotency-key'] = JSON.stringify(String(idempotencyKey));
  }
  if (ifRevision !== undefined) {
    headers['if-match'] = `"${ifRevision}"`;
  }
  return headers;
}

/** Returns an option that must be an integer in a range. */
export function inRange(name: string, value: number, min: number, max: number): number {
  if (!Number.isInteger(value) || value < min || value > max) {
    const shown = typeof value === 'string' ? JSON.stringify(value) : value;
    throw new RangeError(`${name} is ${shown}; expected an integer from ${min} to ${max}`);
  }
  return value;
}
