import { messageOf } from '../errors/errors.js';
import { decode, encode } from '../json/json.js';
import type { StepContext } from '../tasks/resumable.js';
import type { HandlerPass } from './handler-pass.js';
import { sha256 } from './marks.js';
import type { Call } from './pending-call.js';
import { type Entry, keyOf } from './step-journal.js';
import { LARGE_VALUE_ADVICE } from './step-requests.js';
import { insideStep } from './step-work.js';
import { canReplace, recordBehind, recordOf, withPlaceholder } from './unstored-value.js';
import { MAX_NOTES, MAX_STEPS, NESTED_NOTE } from './worker-notes.js';

const MAX_VALUE_BYTES = 256 << 10;

export type Work = (step: StepContext) => unknown;

/** Runs the work of steps, and stores and reads their values. */
export class StepRunner {
  /** The names of the steps that have succeeded inside each step, at any depth. */
  readonly #inside = new Map<string, string[]>();

  constructor(private readonly pass: HandlerPass) {}

  idempotencyKey({ name, state }: Call): string {
    const { lease } = this.pass.host;
    return sha256(`${lease.execution_id}\n${lease.restarts ?? 0}\n${keyOf(name, state.results + 1)}`).slice(0, 32);
  }

  /** Returns the value of the work, and rejects with its error. */
  async run({ name }: Call, work: () => unknown): Promise<unknown> {
    const { budget, job } = this.pass.host;
    try {
      job.signal.throwIfAborted();
      budget.onStart(name);
      return await insideStep(this.pass, name, work);
    } catch (error) {
      budget.onFailure(name, error);
      throw error;
    }
  }

  async store({ name, use }: Call, value: unknown): Promise<void> {
    const { journal, keys, requests } = this.pass;
    const checked = this.#checked(name, value);
    const inside = [...new Set(this.#inside.get(name))];
    // Later passes skip the steps inside a stored step, and would mistake another use of their names for the first.
    if (inside.length > 0 && journal.notes.hasRoomForNesting && keys.size < MAX_STEPS - MAX_NOTES) {
      await requests.store(NESTED_NOTE, journal.notes.nextUse(NESTED_NOTE), { step: name, inside });
    }
    await requests.store(name, use, checked);
  }

  /** @param outer the step whose work has called this one */
  read({ name, result = null }: Entry, outer: string | undefined): unknown {
    if (outer !== undefined) {
      this.#inside.set(outer, [...(this.#inside.get(outer) ?? []), name, ...this.pass.journal.notes.inside(name)]);
    }
    return withPlaceholder(result, (reason) => this.#refuseUse(name, reason));
  }

  /** A handler that only returns the placeholder completes, as with any result that isn't JSON. */
  #refuseUse(step: string, reason: string): unknown {
    const message = `the value of the step "${step}" was not stored: ${reason}`;
    return this.pass.hasEnded
      ? new TypeError(message)
      : this.pass.reject(`${message}. Return only the part that you need, and redeliver with restart`);
  }

  /** Returns a copy, or a record in its place. Other failures are permanent, because each retry would repeat the work. */
  #checked(name: string, value: unknown): unknown {
    let json: string;
    try {
      json = encode(recordBehind(value) ?? value, true);
    } catch (error) {
      if (canReplace(value)) {
        return recordOf(messageOf(error));
      }
      throw this.pass.reject(`the value of the step "${name}" can't be stored: ${messageOf(error)}`);
    }
    const bytes = Buffer.byteLength(json);
    if (bytes > MAX_VALUE_BYTES) {
      throw this.pass.reject(
        `the value of the step "${name}" has ${bytes} bytes as JSON; the limit is ${MAX_VALUE_BYTES}. ${LARGE_VALUE_ADVICE}`,
      );
    }
    return decode(json);
  }
}
