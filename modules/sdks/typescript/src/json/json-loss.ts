// Recognizes the values whose data JSON.stringify would lose.

import { types } from 'node:util';
import { emitWarning } from '../runtime/workerd.js';

const TRANSPARENT_TYPES = new Set(['Object', 'Number', 'String', 'Boolean']);
const OPAQUE_TYPES = new Set(['Error', 'Map', 'Set', 'Promise']);
const PRIVATE_ACCESS = /\bthis\.#/;
const PRIVATE_GETTER = /\{\s*return this\.#[\w$]+;?\s*\}$/;

let hasWarnedOfTypedArray = false;

function isPlain(value: object): boolean {
  return Object.getPrototypeOf(value) === Object.prototype && !(Symbol.toStringTag in value);
}

/** Names a value that JSON can't represent. It doesn't look at the values inside. */
export function describeLoss(value: unknown): string | undefined {
  if (typeof value === 'number') {
    return Number.isFinite(value) ? undefined : String(value);
  }
  if (typeof value !== 'object' || value === null || isPlain(value)) {
    return undefined;
  }
  if (types.isDate(value)) {
    return Number.isNaN(value.getTime()) ? 'an invalid Date' : undefined;
  }
  const type = Object.prototype.toString.call(value).slice('[object '.length, -1);
  if (TRANSPARENT_TYPES.has(type) || 'toJSON' in value || type.endsWith('Array')) {
    return undefined;
  }
  // Built-in objects, such as `Headers`, keep their content where JSON.stringify doesn't look.
  const isOpaque = OPAQUE_TYPES.has(type) || Object.keys(value).length === 0;
  return isOpaque ? `${/^[AEIO]/.test(type) ? 'an' : 'a'} ${type}` : undefined;
}

/** Also names an instance whose data is private, and warns about a typed array, which loses only its type. */
export function describeRequestLoss(value: unknown): string | undefined {
  if (typeof value !== 'object' || value === null || isPlain(value) || Array.isArray(value) || 'toJSON' in value) {
    return describeLoss(value);
  }
  if (types.isTypedArray(value) && !hasWarnedOfTypedArray) {
    hasWarnedOfTypedArray = true;
    const message = `A ${value.constructor.name} is stored as an object with numeric keys; send Base64 text or an array instead`;
    emitWarning(message);
  }
  const loss = describeLoss(value);
  return loss || types.isTypedArray(value) || !hidesData(value)
    ? loss
    : `an instance of ${value.constructor.name} with private fields and no toJSON`;
}

/** Private fields may only be a cache. They count if a getter exposes one, or if the JSON would be empty. */
function hidesData(instance: object): boolean {
  const isEmpty = Object.values(instance).every((each) => typeof each === 'function');
  // The last prototype is that of all objects.
  for (let at = Object.getPrototypeOf(instance); at && Object.getPrototypeOf(at); at = Object.getPrototypeOf(at)) {
    const getters = Object.values(Object.getOwnPropertyDescriptors(at)).flatMap(({ get }) => get ?? []);
    if (
      isEmpty
        ? getters.some((get) => /\bthis\b/.test(String(get))) || PRIVATE_ACCESS.test(String(at.constructor))
        : getters.some((get) => PRIVATE_GETTER.test(String(get)))
    ) {
      return true;
    }
  }
  return false;
}
