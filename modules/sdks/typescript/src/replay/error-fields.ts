// Selects the fields of an error that a stored failure keeps.
import { types } from 'node:util';
import { cut, safely } from '../errors/error-text.js';

const MAX_TEXT_BYTES = 128;
const MAX_FIELDS_BYTES = 512;
const MAX_DEPTH = 5;
const MAX_VISITS = 200;
const STORED_ELSEWHERE = ['name', 'message', 'code', 'stack'];
/** All that is read of a nested instance of a class, such as a response or a socket. */
const INSTANCE_FIELDS = ['name', 'code', 'type', 'status', 'statusCode', 'data', 'body', 'cause'];
/** Operators can read stored failures, so these objects and nested fields are left out. */
const SENSITIVE =
  /^(_.*|req|request|config|options)$|header|auth|token|secret|passw|cookie|credential|session|key|ur[il]$/i;

interface Field {
  path: string[];
  /** A scalar, or an empty array or object. */
  value: unknown;
}

export function scalar(value: unknown): unknown {
  const isExact = typeof value === 'boolean' || Number.isFinite(value);
  return typeof value === 'string' ? cut(value, MAX_TEXT_BYTES) : isExact ? value : undefined;
}

/** Returns as many fields as fit, shortest first. */
export function fieldsOf(error: object): Record<string, unknown> | undefined {
  let fields: Record<string, unknown> | undefined;
  for (const { path, value } of collect(error).sort((a, b) => sizeOf(a) - sizeOf(b))) {
    const extended = withField(fields, error, path, value) as Record<string, unknown>;
    fields = sizeOf(extended) <= MAX_FIELDS_BYTES ? extended : fields;
  }
  return fields;
}

/** Lists the paths of the stored fields that were dates. They are stored as text, which any worker can read. */
export function datePaths(original: unknown, stored: unknown): string[][] {
  if (Object(stored) !== stored) {
    return types.isDate(original) ? [[]] : [];
  }
  return Object.entries(stored as object).flatMap(([key, value]) =>
    datePaths(Object(original)[key], value).map((path) => [key, ...path]),
  );
}

/** Returns a copy of stored fields with a date at this path. */
export function withDate(fields: Record<string, unknown> | undefined, path: string[]): Record<string, unknown> {
  const text = path.reduce<unknown>((owner, key) => Object(owner)[key], fields);
  return withField(fields, fields, path, new Date(String(text))) as Record<string, unknown>;
}

function collect(error: object): Field[] {
  const found: Field[] = [];
  const own = Object.getOwnPropertyNames(error).filter((key) => !STORED_ELSEWHERE.includes(key));
  const queue = own.map((key) => ({ path: [key], owner: error }));
  for (const [visits, { path, owner }] of queue.entries()) {
    const key = path.at(-1) as string;
    const field: unknown = safely(() => Reflect.get(owner, key));
    const value = types.isDate(field) ? field.toJSON() : field;
    if (value === undefined || typeof value === 'function') {
      continue;
    }
    const isSimple = value === null || scalar(value) !== undefined;
    const isSensitive = SENSITIVE.test(key) && (path.length > 1 || !isSimple);
    const keys = isSimple ? [] : keysOf(value);
    if (!keys || isSensitive || !key.isWellFormed() || path.length > MAX_DEPTH || visits >= MAX_VISITS) {
      continue;
    }
    if (keys.length === 0) {
      found.push({ path, value: isSimple ? (scalar(value) ?? null) : Array.isArray(value) ? [] : {} });
    } else {
      queue.push(...keys.slice(0, MAX_VISITS).map((each) => ({ path: [...path, each], owner: value as object })));
    }
  }
  return found;
}

/** Returns the keys to copy, or undefined if the value can't be copied. */
function keysOf(value: unknown): string[] | undefined {
  if (typeof value !== 'object' || value === null) {
    return undefined;
  }
  const prototype = Object.getPrototypeOf(value);
  if (Array.isArray(value) || prototype === null || Object.getPrototypeOf(prototype) === null) {
    return Object.keys(value);
  }
  const keys = INSTANCE_FIELDS.filter((key) => key in value);
  return keys.length > 0 ? keys : undefined;
}

/** Returns a copy with one more field. */
function withField(copy: unknown, original: unknown, [key, ...rest]: string[], value: unknown): unknown {
  if (key === undefined) {
    return value;
  }
  const before = Object.getOwnPropertyDescriptor(copy ?? {}, key)?.value;
  const field = { [key]: withField(before, Reflect.get(Object(original), key), rest, value) };
  return Array.isArray(original) ? Object.assign([], copy, field) : { ...Object(copy), ...field };
}

function sizeOf(value: unknown): number {
  return Buffer.byteLength(JSON.stringify(value));
}

/** Lists the paths at which a copy has another type or value, including those of getters. */
export function differences(original: unknown, copy: unknown, path: string[] = []): string[] {
  if (Object(original) !== original || Object(copy) !== copy) {
    return original === copy ? [] : [path.join('.')];
  }
  const [left, right] = [original as object, copy as object];
  if (path.length > 0 && (left.constructor?.name ?? 'Object') !== right.constructor.name) {
    return [path.join('.')];
  }
  const prototype = Object.getPrototypeOf(left) ?? {};
  const getters = Object.entries(Object.getOwnPropertyDescriptors(prototype)).filter(([, { get }]) => get);
  const keys = new Set([...Object.getOwnPropertyNames(left), ...getters.map(([key]) => key)]);
  const compared = [...keys].filter((key) => key !== 'stack' && key !== '__proto__').slice(0, MAX_VISITS);
  return compared.flatMap((key) => {
    const value = safely(() => Reflect.get(left, key));
    const copied = safely(() => Reflect.get(Object.hasOwn(right, key) ? right : prototype, key, right));
    return value === copied || path.length > MAX_DEPTH ? [] : differences(value, copied, [...path, key]);
  });
}
