import { traceOf } from '../errors/error-text.js';
import type { Report } from './lease-reporter.js';

/** The server keeps this much of a failure's log and stack trace together, and at least half for each. */
const MAX_BYTES = 16_384;
const MAX_BRIEF_CHARACTERS = 4096;

/** The end of an attempt's log. */
export class AttemptLog {
  #text = '';

  add(line: string): void {
    this.#text += (this.#text && '\n') + line;
    if (this.#text.length > 4 * MAX_BYTES) {
      this.#text = this.#text.slice(-2 * MAX_BYTES);
    }
  }

  /** Returns the log for a heartbeat or a success. */
  brief(): string | undefined {
    return this.#tail(MAX_BRIEF_CHARACTERS);
  }

  /** Returns the log for a failure, with the stack trace of `error`, if any. */
  details(error?: unknown): Pick<Report, 'log' | 'stack_trace'> {
    const log = this.#tail(MAX_BYTES);
    const room = Math.max(MAX_BYTES / 2, MAX_BYTES - Buffer.byteLength(log ?? ''));
    return { log, stack_trace: error === undefined ? undefined : traceOf(error, room) };
  }

  /** Starts at a whole line, unless that would drop most of the text. */
  #tail(maxCharacters: number): string | undefined {
    const tail = this.#text.slice(-maxCharacters);
    const start = tail.length < this.#text.length ? tail.indexOf('\n') + 1 : 0;
    return tail.slice(start < maxCharacters / 2 ? start : 0).toWellFormed() || undefined;
  }
}
