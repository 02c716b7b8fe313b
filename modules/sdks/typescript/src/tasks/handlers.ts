import { inspect } from 'node:util';
import { inRange } from '../api/request.js';
import type { Handler } from './leased-job.js';

const NAME = /^[\w.:~-]{1,128}$/;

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
      handlers.set(checkedName('handler', name), member.bind(source));
    } else if (!isInstance) {
      throw new TypeError(`The handler "${name}" has the type ${typeof member}; expected a function`);
    }
  }
  inRange('The number of handlers', handlers.size, 1, 100);
  return handlers;
}

/** The handler of one task, as `task.handler` returns it. */
export interface TaskHandler {
  readonly name: string;
  readonly queue: string;
  readonly run: Handler;
}

/** Returns the queue that the tasks share, and their handlers by name. */
export function byName(tasks: readonly TaskHandler[]): [string, Record<string, Handler>] {
  if (!Array.isArray(tasks) || !tasks[0] || tasks.some((each) => typeof each?.run !== 'function')) {
    throw new TypeError(
      `The handlers are ${inspect(tasks, { depth: 0 })}; expected a list such as [task.handler((job) => {})]`,
    );
  }
  const [first] = tasks;
  const handlers: Record<string, Handler> = Object.create(null);
  for (const { name, queue, run } of tasks) {
    if (queue !== first.queue) {
      throw new TypeError(
        `The task "${name}" has the queue "${queue}", but "${first.name}" has "${first.queue}"; start a worker for each queue`,
      );
    }
    if (name in handlers) {
      throw new TypeError(`The task "${name}" has two handlers; expected one`);
    }
    handlers[name] = run;
  }
  return [first.queue, handlers];
}

export function checkedName(kind: 'queue' | 'handler', name: string): string {
  if (typeof name !== 'string' || !NAME.test(name) || (kind === 'queue' && name.includes(':'))) {
    throw new TypeError(
      `${JSON.stringify(name)} is not a ${kind} name; expected 1 to 128 of A-Z a-z 0-9 . _ ~ -${kind === 'queue' ? '' : ' :'}`,
    );
  }
  return name;
}
