// An application can contain several copies of this package, and its bundler can rename their classes. The errors are
// therefore identified by their original class names.

const BASE_CLASS = 'ScheduledDbError';
const IDENTIFIED = new WeakSet<object>();

interface Class {
  name: string;
  prototype: object;
}

/** Restores the name of an error class, and makes `instanceof` accept the errors of other copies of that class. */
export function identify(type: Class, name: string): void {
  Object.defineProperty(type, 'name', { value: name });
  IDENTIFIED.add(type);
  if (name === BASE_CLASS) {
    Object.defineProperty(type, Symbol.hasInstance, { value: hasInstance });
  }
}

function hasInstance(this: Class, value: unknown): boolean {
  // The subclasses of an application inherit this function.
  return Error[Symbol.hasInstance].call(this, value) || (IDENTIFIED.has(this) && isForeign(value, this.name));
}

function isForeign(value: unknown, name: string): boolean {
  let hasName = false;
  for (let at = Object.getPrototypeOf(Object(value)); at; at = Object.getPrototypeOf(at)) {
    hasName ||= at.constructor?.name === name;
    if (at.constructor?.name === BASE_CLASS) {
      return hasName && !IDENTIFIED.has(at.constructor);
    }
  }
  return false;
}
