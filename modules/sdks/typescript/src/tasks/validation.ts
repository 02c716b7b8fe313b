import { identify } from '../errors/error-identity.js';
import { messageOf, ScheduledDbError } from '../errors/errors.js';
import { decode, encode, encodeRequest } from '../json/json.js';
import type { Stored } from './resumable.js';

const MAX_SHOWN_ISSUES = 5;

/** A validator that implements Standard Schema 1, such as a Zod schema. */
export interface Schema<Input = unknown, Output = Input> {
  readonly '~standard': {
    readonly version: 1;
    readonly validate: (value: unknown) => Verdict<Output> | Promise<Verdict<Output>>;
    readonly types?: { readonly input: Input; readonly output: Output } | undefined;
  };
}

type Verdict<T> = { readonly value: T; readonly issues?: undefined } | { readonly issues: readonly SchemaIssue[] };

export interface SchemaIssue {
  readonly message: string;
  readonly path?: readonly (PropertyKey | { readonly key: PropertyKey })[] | undefined;
}

/** A task's payload or result isn't JSON, or doesn't match its schema. */
export class ValidationError extends ScheduledDbError {
  static {
    identify(ValidationError, 'ValidationError');
  }

  constructor(
    subject: string,
    readonly issues: readonly SchemaIssue[],
  ) {
    const shown = issues.slice(0, MAX_SHOWN_ISSUES).map(({ message, path = [] }) => {
      const pointer = Array.from(path, (step) => `/${String(typeof step === 'object' ? step.key : step)}`).join('');
      return pointer ? `${pointer}: ${message}` : message;
    });
    const more = issues.length > shown.length ? `; and ${issues.length - shown.length} more` : '';
    super(`${subject} is invalid as JSON: ${shown.join('; ')}${more}`);
  }
}

/** Declares the type of a payload or result for the compiler, without checking it at run time. */
export function typed<T>(): Schema<T, Stored<T>> {
  return { '~standard': { version: 1, validate: (value) => ({ value: value as Stored<T> }) } };
}

/** The part of a task that validation needs. */
export interface Validated {
  readonly name: string;
  readonly payload?: Schema<unknown, unknown> | undefined;
  readonly result?: Schema<unknown, unknown> | undefined;
}

type Part = 'payload' | 'result';

/** Returns the schema's output for a stored value. Returns a promise only if the schema does. */
export function parse(task: Validated, part: Part, stored: unknown = null): unknown {
  const schema = task[part]?.['~standard'];
  if (!schema) {
    return stored;
  }
  return andThen(schema.validate(stored), (first) =>
    // `undefined` is stored as `null`, which an optional schema rejects.
    andThen(first.issues && stored === null ? schema.validate(undefined) : first, (verdict) => {
      if (verdict.issues) {
        throw invalid(task, part, verdict.issues);
      }
      return verdict.value;
    }),
  );
}

/**
 * Returns a copy of a value to store, with a promise if its validation is asynchronous. The schema gets what the reader
 * will get, and its output is discarded, so that a transform isn't applied twice.
 */
export function storable(task: Validated, part: Part, value: unknown): { copy: unknown; pending?: Promise<unknown> } {
  let json: string;
  try {
    json = (part === 'payload' ? encodeRequest : encode)(value, true);
  } catch (error) {
    throw invalid(task, part, [{ message: messageOf(error) }]);
  }
  // A schema may change its input, so it gets its own copy.
  const output = task[part] && parse(task, part, decode(json));
  return { copy: decode(json) ?? undefined, pending: isPromise(output) ? output : undefined };
}

/** Resolves to the copy of `storable` once it is valid. */
export async function validated(task: Validated, part: Part, value: unknown): Promise<unknown> {
  const { copy, pending } = storable(task, part, value);
  await pending;
  return copy;
}

function invalid(task: Validated, part: Part, issues: readonly SchemaIssue[]): ValidationError {
  return new ValidationError(`The ${part} of the task "${task.name}"`, issues);
}

function andThen<T>(value: T | Promise<T>, next: (value: T) => unknown): unknown {
  return isPromise(value) ? value.then(next) : next(value);
}

function isPromise<T>(value: T | Promise<T>): value is Promise<T> {
  return typeof (value as Promise<T> | null)?.then === 'function';
}
