import type { Handler } from './leased-job.js';
import { inRange } from './request.js';

const NAME = /^[\w.~-]{1,128}$/;

/** An instance of a class whose methods are handlers. */
export type HandlerMethods<T> = { [Name in keyof T]: T[Name] extends (...all: never[]) => unknown ? Handler : T[Name] };

/** Returns the functions of a plain object, or the methods of an instance, by name. */
export function handlersOf(source: object): Map<string, Handler> {
  const members = new Map<string, unknown>(Object.entries(source));
  let isInstance = false;
  // The last prototype is that of all objects.
  for (
    let type = Object.getPrototypeOf(source);
    type && Object.getPrototypeOf(type);
    type = Object.getPrototypeOf(type)
  ) {
    isInstance = true;
    for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(type))) {
      if (name !== 'constructor' && NAME.test(name) && !members.has(name)) {
        members.set(name, value);
      }
    }
  }
  if (typeof source !== 'object' || Symbol.iterator in source || source instanceof Promise) {
    throw new TypeError(`handlers is a ${source.constructor.name}; expected an object such as { resize(job) {} }`);
  }
  const handlers = new Map<string, Handler>();
  for (const [name, member] of members) {
    if (typeof member === 'function') {
      handlers.set(checkedName(name), member.bind(source));
    } else if (!isInstance) {
      throw new TypeError(`The handler "${name}" has the type ${typeof member}; expected a function`);
    }
  }
  inRange('The number of handlers', handlers.size, 1, 100);
  return handlers;
}

export function checkedName(name: string): string {
  if (typeof name !== 'string' || !NAME.test(name)) {
    throw new TypeError(`"${name}" is not a queue or handler name; expected 1 to 128 of A-Z a-z 0-9 . _ ~ -`);
  }
  return name;
}
