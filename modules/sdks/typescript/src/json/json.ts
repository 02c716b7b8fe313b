// JSON without silent changes: JSON.parse rounds large integers, and JSON.stringify turns NaN, an invalid Date or a Map
// into null or {}.

import { describeLoss, describeRequestLoss } from './json-loss.js';

/** Deeper than any request that the server accepts. Also ends the search of a circular value. */
const MAX_DEPTH = 64;
/** Matches the first 16 digits of a number. V8 finds them several times faster without a leading quantifier. */
const LONG_NUMBER = new RegExp(`${'\\d'.repeat(16)}(?<![\\w."]\\d{16})`);

/**
 * Writes `value` as JSON, with a `bigint` as an integer. Throws a TypeError if JSON can't represent it.
 *
 * @param isForHandler writes a `number` beyond 2^53 with an exponent, so that it isn't read back as a `bigint`. The
 *   receiver of a webhook may need the plain digits instead
 */
export function encode(value: unknown, isForHandler = false): string {
  return write(value, isForHandler, describeLoss);
}

/** Like `encode`, but also rejects an instance that hides its data. Unlike a handler, a caller has done no work yet. */
export function encodeRequest(value: unknown, isForHandler = false): string {
  return write(value, isForHandler, describeRequestLoss);
}

type Describe = (value: unknown) => string | undefined;

function write(value: unknown, isForHandler: boolean, describe: Describe): string {
  if (!check(value, [], describe)) {
    return JSON.stringify(value) ?? 'null';
  }
  return JSON.stringify(value, (_, each: unknown) => {
    if (isForHandler && isLargeNumber(each)) {
      return JSON.rawJSON(each.toExponential());
    }
    return typeof each === 'bigint' ? JSON.rawJSON(String(each)) : each;
  });
}

function isLargeNumber(value: unknown): value is number {
  return Number.isInteger(value) && !Number.isSafeInteger(value);
}

/** Parses JSON. An integer that a `number` can't hold exactly becomes a `bigint`. */
export function decode(text: string): unknown {
  return JSON.parse(text, LONG_NUMBER.test(text) ? reviveLargeInteger : undefined);
}

function reviveLargeInteger(_: string, value: unknown, { source = '' }: { source?: string } = {}): unknown {
  return !Number.isSafeInteger(value) && /^-?\d+$/.test(source) ? BigInt(source) : value;
}

/** Throws if a part of `value` would be lost, and returns whether it contains a `bigint` or a large number. */
function check(value: unknown, path: string[], describe: Describe): boolean {
  const loss = describe(value);
  if (loss) {
    throw new TypeError(`/${path.join('/')} is ${loss}, which JSON can't represent`);
  }
  if (typeof value !== 'object' || value === null || typeof (value as { toJSON?: unknown }).toJSON === 'function') {
    return typeof value === 'bigint' || isLargeNumber(value);
  }
  if (path.length === MAX_DEPTH) {
    throw new TypeError(`/${path.slice(0, 4).join('/')} is circular or has more than ${MAX_DEPTH} levels`);
  }
  let needsRawJson = false;
  for (const key of Object.keys(value)) {
    path.push(key);
    needsRawJson = check((value as Record<string, unknown>)[key], path, describe) || needsRawJson;
    path.pop();
  }
  return needsRawJson;
}
