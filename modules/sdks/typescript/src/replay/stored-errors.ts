// Converts the error of a step to JSON and back, so that it matches the same `catch` clause in a later pass.

import { types } from 'node:util';
import { chainOf, cut, safely, summaryOf } from '../errors/error-text.js';
import { messageOf } from '../errors/errors.js';
import { datePaths, differences, fieldsOf, scalar, withDate } from './error-fields.js';

const MAX_MESSAGE_BYTES = 512;
const MAX_NAME_BYTES = 128;
const MAX_CAUSES = 2;
const MAX_DATES = 8;
const MAX_CLASSES = 6;
const MAX_LISTED_FIELDS = 5;

export interface StoredError {
  name: string;
  message: string;
  code?: string | number | undefined;
  /** The names of its class and superclasses, up to `Error` or `Object`, which are left out. */
  classes?: string[] | undefined;
  fields?: Record<string, unknown> | undefined;
  /** The paths of the fields that are dates. */
  dates?: string[][] | undefined;
  cause?: StoredError | undefined;
  /** For a plain object, which of `name`, `message` and `code` it has. */
  plain?: string[] | undefined;
  /** The thrown value, if it wasn't an object. */
  value?: unknown;
}

/** Returns what a step keeps of its error. */
export function storedError(error: unknown, depth = 0): StoredError {
  const stored = safely(() => {
    const { name = 'Error', message = messageOf(error), code, cause } = Object(error);
    const isObject = Object(error) === error;
    const classes = isObject ? classesOf(error).map((type) => cut(type.name, MAX_NAME_BYTES)) : [];
    const fields = isObject ? safely(() => fieldsOf(error as object)) : undefined;
    const dates = fields && safely(() => datePaths(error, fields).slice(0, MAX_DATES));
    return {
      name: cut(String(name), MAX_NAME_BYTES),
      message: cut(String(message), MAX_MESSAGE_BYTES),
      code: typeof code === 'boolean' ? undefined : (scalar(code) as StoredError['code']),
      classes: classes.length > 0 ? classes : undefined,
      fields,
      dates: dates?.length ? dates : undefined,
      cause: types.isNativeError(cause) && depth < MAX_CAUSES ? storedError(cause, depth + 1) : undefined,
      plain:
        Object(error).constructor === Object && isObject
          ? ['name', 'message', 'code'].filter((key) => key in Object(error))
          : undefined,
      value: error === null ? null : scalar(error),
    };
  });
  return stored ?? { name: 'Error', message: summaryOf(error) };
}

/** Recreates an error at once, and describes what the copy lacks. */
export function lostParts(error: unknown): string[] {
  const isLost = (type: Class) => !Object.prototype.isPrototypeOf.call(Error, type) && !globalClass(type.name);
  const describe = () => {
    const type = Object(error) === error && classesOf(error).find(isLost);
    const copy = recreatedError(JSON.parse(JSON.stringify(storedError(error))));
    forgetErrors([copy]);
    const fields = differences(error, copy).slice(0, MAX_LISTED_FIELDS);
    return [
      ...(type ? [`its class ${type.name} (which doesn't extend Error)`] : []),
      ...fields.map((path) => (path ? `the field ${cut(path, MAX_NAME_BYTES)}` : 'its value')),
    ];
  };
  return safely(describe) ?? [];
}

interface Class {
  name: string;
  prototype: object;
}

function classesOf(error: unknown): Class[] {
  const classes: Class[] = [];
  for (let at = Object.getPrototypeOf(error); at && classes.length < MAX_CLASSES; at = Object.getPrototypeOf(at)) {
    if (typeof at.constructor === 'function' && !['Error', 'Object'].includes(at.constructor.name)) {
      classes.push(at.constructor);
    }
  }
  return classes;
}

function globalClass(name: string): Class | undefined {
  const type = name.endsWith('Error') || name === 'DOMException' ? Reflect.get(globalThis, name) : undefined;
  return type?.prototype instanceof Error ? type : undefined;
}

/** The recreated errors of the passes that are running, with the names of their classes. */
type Recreated = Map<unknown, string[]>;

/** All copies of this package share one hook, which has its errors under this key. */
const RECREATED = Symbol.for('scheduled-db.recreated-errors');

function recreatedErrors(): Recreated | undefined {
  return Reflect.get(Error[Symbol.hasInstance], RECREATED);
}

function installHook(): Recreated {
  const errors: Recreated = new Map();
  const value = Object.assign(hasInstance, { [RECREATED]: errors });
  Reflect.defineProperty(Error, Symbol.hasInstance, { configurable: true, value });
  return errors;
}

/**
 * Recreates a stored error. An application's class can't be looked up by name, so until `forgetErrors` is called,
 * `instanceof` compares the names of the classes for this one object, and gives it the prototype that matches.
 */
export function recreatedError({
  name,
  message,
  code,
  classes = [],
  fields: storedFields,
  dates = [],
  value,
  cause,
  plain,
}: Partial<StoredError>): unknown {
  if (value !== undefined) {
    return value;
  }
  const fields = dates.reduce(withDate, storedFields);
  if (plain) {
    const parts = Object.entries({ name, message, code }).filter(([key]) => plain.includes(key));
    return { ...fields, ...Object.fromEntries(parts) };
  }
  const own = {
    ...fields,
    ...(cause && { cause: recreatedError(cause) }),
    name: name ?? 'Error',
    message: message ?? '',
    ...(code === undefined ? {} : { code }),
  };
  const error = Object.defineProperties(new Error(message), Object.getOwnPropertyDescriptors(own));
  const builtIn = classes.map(globalClass).find(Boolean);
  Object.setPrototypeOf(error, (builtIn ?? Error).prototype);
  if (classes[0] !== builtIn?.name) {
    // Replaces the class, so that `constructor.name` is the same.
    const standIn = Object.defineProperty(class extends ((builtIn ?? Error) as ErrorConstructor) {}, 'name', {
      value: classes[0],
    });
    Object.setPrototypeOf(error, standIn.prototype);
    (recreatedErrors() ?? installHook()).set(error, classes);
  }
  return error;
}

export function forgetErrors(errors: Iterable<unknown>): void {
  const recreated = recreatedErrors();
  for (const error of [...errors].flatMap(chainOf)) {
    if (recreated?.delete(error) && recreated.size === 0) {
      Reflect.deleteProperty(Error, Symbol.hasInstance);
    }
  }
}

function hasInstance(this: Class, value: unknown): boolean {
  const isInstance = Function.prototype[Symbol.hasInstance].call(this, value);
  if (isInstance || !recreatedErrors()?.get(value)?.includes(this.name)) {
    return isInstance;
  }
  Object.setPrototypeOf(value, this.prototype);
  return true;
}
