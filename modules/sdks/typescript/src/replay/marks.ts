import { hash } from 'node:crypto';
import type * as Api from '../api/schemas.js';

/** Other SDKs have other prefixes. Their marks are ignored. */
const PREFIX = 't:';
/** The server allows 4,000 marks. The last ones are kept for those that end a delay. */
const ESSENTIAL = 3990;
const ORDINARY = 3500;

/**
 * All marks, each with the total up to which it is stored. A mark is `t:WORD KEY VALUES`. Among those with the same word and
 * key, the one with the highest last value applies. ID is `idOf` a call, and ORDER is the execution's last order at the time.
 */
const LIMITS = {
  /** ID RANK: the call was concurrent with others, and was made after the result with this rank. */
  since: ORDINARY,
  /** ID: the call holds nothing back, because it has lost a race or a deployment has serialized it. */
  free: ORDINARY,
  /**
   * ID [1]: the work of a step has made the call, or `waitForAny` has begun the wait, so later passes don't repeat it. The
   * 1 stands for an event that it has left open.
   */
  nested: ORDINARY,
  /** ID FENCE: the call was new in this lease while earlier ones were missing. */
  added: ORDINARY,
  /** - FENCE: a pass has left no call missing, so those that were added up to this lease have replaced none. */
  replayed: ORDINARY,
  /** ID: the step has failed, so a retry can make it at another place. */
  retried: ORDINARY,
  /**
   * ID/N KIND ORIGIN FIRST BRANCH: the call's result, an entry of this kind, has ended its Nth race through this branch. The
   * race began after the result of the call ORIGIN, and the branch with the call FIRST.
   */
  won: ORDINARY,
  /** ID/N [RIVAL]: the result would win an Nth race, so it is delivered last, or after the win with the key RIVAL. */
  deferred: ESSENTIAL,
  /** ID: the result overtakes no call while a branch is working, because that has ended a race. */
  ordered: ORDINARY,
  /** ID: the call was queued behind a limiter that has changed the order of calls. */
  queued: ORDINARY,
  /** ID: the suspension has released the branch that this result had resumed, so it was waiting for another branch. */
  blocked: ORDINARY,
  /** ID N: a pass was repeated to find such branches and calls, when N calls were known to be queued. */
  probed: ORDINARY,
  /** ID OTHER ORDER FENCE: the period ran out while the result of the call OTHER was waiting for this one. */
  expired: ESSENTIAL,
  /** ID ATTEMPT FENCE: an expired call has arrived, or is awaited again. Unless ATTEMPT is 0, that attempt must still fail. */
  arrived: ESSENTIAL,
  /** ORDER MS: the execution was suspended although a branch seemed to be working, while `late` had this value. */
  suspended: ORDINARY,
  /** ORDER SEEN MS: the handler continued after its suspension, so the next waits longer. SEEN is 1 for a counted branch. */
  late: ESSENTIAL,
  /** ID: the call has waited for a branch in vain. The keys `polling` and `clock` stand for suspensions, and `-` for head starts. */
  idle: ESSENTIAL,
};

type Word = keyof typeof LIMITS;

export const NO_KEY = '-';

export function sha256(text: string): string {
  return hash('sha256', text);
}

export function idOf({ name, use = 1 }: { name: string; use?: number }): string {
  return sha256(`${name}\0${use}`).slice(0, 12);
}

/** What the passes of an execution record about concurrent calls. New marks are sent with the next report. */
export class Marks {
  readonly #words = new Map<string, Map<string, string[]>>();
  readonly #unsent = new Set<string>();
  #count: number;

  constructor({ marks }: Api.GrantedLease) {
    this.#count = marks?.length ?? 0;
    for (const mark of marks?.filter((each) => each.startsWith(PREFIX)) ?? []) {
      const [word = '', key = '', ...values] = mark.slice(PREFIX.length).split(' ');
      this.#set(word, key, values);
    }
  }

  get showConcurrency(): boolean {
    return this.#words.size > Number(this.#words.has('nested'));
  }

  get(word: Word, key = NO_KEY): string[] | undefined {
    return this.#words.get(word)?.get(key);
  }

  /** Returns the last value of a mark. */
  number(word: Word, key = NO_KEY): number | undefined {
    const values = this.get(word, key);
    return values && Number(values.at(-1));
  }

  keys(word: Word): string[] {
    return [...(this.#words.get(word)?.keys() ?? [])];
  }

  /** Returns whether the next pass will get a new mark. */
  add(word: Word, key = NO_KEY, ...values: (string | number)[]): boolean {
    const isStored = this.#set(word, key, values.map(String)) && this.#count < LIMITS[word];
    if (isStored) {
      this.#count++;
      this.#unsent.add([PREFIX + word, key, ...values].join(' '));
    }
    return isStored;
  }

  #set(word: string, key: string, values: string[]): boolean {
    const marks = this.#words.get(word) ?? new Map<string, string[]>();
    const applies = !marks.has(key) || Number(values.at(-1)) > Number(marks.get(key)?.at(-1));
    if (applies) {
      this.#words.set(word, marks.set(key, values));
    }
    return applies;
  }

  unsent(): string[] | undefined {
    return this.#unsent.size > 0 ? [...this.#unsent] : undefined;
  }

  acknowledge(marks: string[] = []): void {
    marks.forEach((mark) => this.#unsent.delete(mark));
  }
}
