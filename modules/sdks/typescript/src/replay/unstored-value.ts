// Represents a step's value that JSON can't. Often nothing uses it, as with the `Response` of `fetch`, and failing the step
// would repeat finished work.
import { inspect, types } from 'node:util';
import { cut } from '../errors/error-text.js';

const KEY = '(not stored)';
const MAX_REASON_BYTES = 1024;
const USES: (string | symbol)[] = [Symbol.toPrimitive, Symbol.iterator, Symbol.asyncIterator];
/** Promises and `tryStep` look for these in every value. */
const PROBES = ['then', '(failed)'];

/** The stored substitute for the value. */
type UnstoredRecord = { [KEY]: string };

const RECORDS = new WeakMap<object, UnstoredRecord>();

/** Excludes primitives, whose use can't be noticed, and values whose work may not have happened. */
export function canReplace(value: unknown): boolean {
  const isLazy = (each: unknown) => types.isPromise(each) || typeof Object(each).next === 'function';
  return Object(value) === value && !isLazy(value) && !Object.values(Object(value)).some(isLazy);
}

export function recordOf(reason: string): UnstoredRecord {
  return { [KEY]: cut(reason, MAX_REASON_BYTES) };
}

/** Returns the record of a placeholder, and undefined for any other value. */
export function recordBehind(value: unknown): UnstoredRecord | undefined {
  return RECORDS.get(value as object);
}

/**
 * Returns a placeholder for a record, and any other value as it is. The first pass gets a placeholder too, so that all
 * passes take the same path.
 *
 * @param refusal returns the error for a use of the placeholder
 */
export function withPlaceholder(value: unknown, refusal: (reason: string) => unknown): unknown {
  const reason: unknown = Object(value)[KEY];
  if (typeof reason !== 'string' || Object.keys(Object(value)).length > 1) {
    return value;
  }
  const refuse = (): never => {
    throw refusal(reason);
  };
  const placeholder = new Proxy(
    { [inspect.custom]: () => "[a step's value, which was not stored]" },
    {
      get: (_, key) => ((typeof key === 'symbol' ? USES.includes(key) : !PROBES.includes(key)) ? refuse() : undefined),
      set: refuse,
      has: refuse,
      ownKeys: refuse,
      getOwnPropertyDescriptor: refuse,
      getPrototypeOf: refuse,
    },
  );
  RECORDS.set(placeholder, { [KEY]: reason });
  return placeholder;
}
