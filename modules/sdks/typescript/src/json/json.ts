// JSON without silent changes: JSON.parse rounds large integers, and JSON.stringify turns NaN, an invalid Date or a Map
// into null or {}.

import { randomUUID } from 'node:crypto';
import { describeLoss, describeRequestLoss } from './json-loss.js';

/** Deeper than any request that the server accepts. Also ends the search of a circular value. */
const MAX_DEPTH = 64;
/** Matches 16 digits. V8 skips through a text several times faster with this form than with a quantifier. */
const LONG_NUMBER = new RegExp('\\d'.repeat(16));
const NUMBER = /-?\d[\d.eE+-]*/y;

/** Prefixes the digits of a `bigint` while it passes through the built-in functions as a string. */
let markerText: string | undefined;

/** Cloudflare Workers allow no random values while a module loads. */
function marker(): string {
  markerText ??= randomUUID();
  return markerText;
}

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
  const mark = (_: string, each: unknown) => {
    if (isForHandler && isLargeNumber(each)) {
      return marker() + each.toExponential();
    }
    return typeof each === 'bigint' ? marker() + each : each;
  };
  return JSON.stringify(value, mark).replace(new RegExp(`"${marker()}([-+.e\\d]+)"`, 'g'), '$1');
}

function isLargeNumber(value: unknown): value is number {
  return Number.isInteger(value) && !Number.isSafeInteger(value);
}

/** Parses JSON. An integer that a `number` can't hold exactly becomes a `bigint`. */
export function decode(text: string): unknown {
  const rounded: unknown = JSON.parse(text);
  const marked = LONG_NUMBER.test(text) ? markLargeIntegers(text) : text;
  if (marked.length === text.length) {
    return rounded;
  }
  return JSON.parse(marked, (_, each) =>
    typeof each === 'string' && each.startsWith(marker()) ? BigInt(each.slice(marker().length)) : each,
  );
}

/** Replaces each unsafe integer in valid JSON with a marked string. */
function markLargeIntegers(text: string): string {
  let result = '';
  let copied = 0;
  for (let at = 0; at < text.length; at++) {
    if (text[at] === '"') {
      for (at++; text[at] !== '"'; at++) {
        at += text[at] === '\\' ? 1 : 0;
      }
      continue;
    }
    NUMBER.lastIndex = at;
    const number = NUMBER.exec(text)?.[0];
    if (number && /^-?\d+$/.test(number) && !Number.isSafeInteger(Number(number))) {
      result += `${text.slice(copied, at)}"${marker()}${number}"`;
      copied = at + number.length;
    }
    at += number ? number.length - 1 : 0;
  }
  return result + text.slice(copied);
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
  let needsMarker = false;
  for (const key of Object.keys(value)) {
    path.push(key);
    needsMarker = check((value as Record<string, unknown>)[key], path, describe) || needsMarker;
    path.pop();
  }
  return needsMarker;
}
