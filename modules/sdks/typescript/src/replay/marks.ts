import { createHash } from 'node:crypto';
import type * as Api from '../api/schemas.js';

/** The server allows 4,000. The last ones are kept for the marks that end a delay. */
const MAX_MARKS = 3990;
const MAX_CALL_MARKS = 3500;
/** The marks of branches and races leave room for the marks of calls. */
const MAX_BRANCH_MARKS = 2000;

/** A mark is a letter, the ID of a call or `-` for the execution, and the values that are listed here. */
const LETTERS = {
  /** SINCE: the call was concurrent with others, or late. */
  concurrent: 'c',
  /** The step was new while stored results were undelivered. */
  added: 'a',
  /** RANK: its result was received at another place than its order. */
  ranked: 'r',
  /** It holds nothing back. */
  free: 'f',
  /** ID ORDER FENCE: the period ran out while that call, or the suspension (`-`), was waiting for it. */
  expired: 'x',
  /** [ATTEMPT] FENCE: it arrived after all. The attempt is one that must still fail because of that. */
  back: 'b',
  /** ID VERSION: the work after its result lasted beyond that call, or beyond all calls so far (`-`). */
  passed: 'w',
  /** Its result is delivered after the calls that passed it, because it would otherwise win a race that it has lost. */
  deferred: 'v',
  /** The race that began after its result was won by a branch that had made a call. */
  raced: 'y',
  /** Its result has won a race. The ID is followed by `/N` for the Nth of nested races. */
  won: 'z',
  /** It can seem to overlap calls that it didn't. For the execution: its steps have changed their order. */
  unordered: 'U',
  /** Its result never overtakes a missing call, because that has changed the winner of a race. */
  ordered: 'm',
  /** A branch has worked for longer than the grace period. */
  slow: 's',
  /** A branch has seemed to work while it was waiting for another, as with a semaphore. */
  queued: 'q',
  /** A pass was repeated to observe its branches from the start. */
  observed: 'o',
  /** The handler leaves promises pending that lead to no call. */
  idle: 'i',
} as const;

type Kind = keyof typeof LETTERS;

export const NO_CALL = '-';

export function idOf({ name, use = 1 }: { name: string; use?: number }): string {
  return createHash('sha256').update(`${name}\0${use}`).digest('hex').slice(0, 12);
}

/** What the passes of an execution record about concurrent calls. New marks are sent with the next report. */
export class Marks {
  /** False before release 1.4. Marks then last for one pass. */
  readonly isSupported: boolean;
  readonly #values = new Map<string, string[]>();
  readonly #unsent = new Set<string>();
  readonly #beforeSending: () => void;
  #count: number;

  constructor({ marks }: Api.GrantedLease, beforeSending: () => void) {
    this.isSupported = marks !== undefined;
    this.#count = marks?.length ?? 0;
    this.#beforeSending = beforeSending;
    for (const [letter, id, ...values] of marks?.map((mark) => mark.split(' ')) ?? []) {
      if (!(Number(this.#values.get(`${letter} ${id}`)?.at(-1)) > Number(values.at(-1)))) {
        this.#values.set(`${letter} ${id}`, values);
      }
    }
  }

  get(kind: Kind, id = NO_CALL): string[] | undefined {
    return this.#values.size > 0 ? this.#values.get(`${LETTERS[kind]} ${id}`) : undefined;
  }

  /** Returns the last value of a mark. */
  number(kind: Kind, id: string): number | undefined {
    const values = this.get(kind, id);
    return values && Number(values.at(-1));
  }

  ids(kind: Kind): string[] {
    return [...this.#values.keys()].filter((key) => key.startsWith(`${LETTERS[kind]} `)).map((key) => key.slice(2));
  }

  /** Returns whether the next pass will get a new mark. Only those with a fence or version replace an earlier one. */
  add(kind: Kind, id = NO_CALL, ...values: (string | number)[]): boolean {
    const hasFence = kind === 'expired' || kind === 'back';
    if (!hasFence && kind !== 'passed' && this.get(kind, id)) {
      return false;
    }
    this.#values.set(`${LETTERS[kind]} ${id}`, values.map(String));
    const isOfBranch = kind === 'raced' || kind === 'won' || (kind === 'passed' && values[0] === NO_CALL);
    const limit = isOfBranch ? MAX_BRANCH_MARKS : MAX_CALL_MARKS;
    const fits =
      this.isSupported && this.#count < (hasFence || kind === 'ordered' || id === NO_CALL ? MAX_MARKS : limit);
    if (fits) {
      this.#count++;
      this.#unsent.add([LETTERS[kind], id, ...values].join(' '));
    }
    return fits;
  }

  unsent(): string[] | undefined {
    this.#beforeSending();
    return this.#unsent.size > 0 ? [...this.#unsent] : undefined;
  }

  acknowledge(marks: string[] = []): void {
    marks.forEach((mark) => this.#unsent.delete(mark));
  }
}
