import type * as Api from '../api/schemas.js';
import { WorkerNotes } from './worker-notes.js';

/** A stored step, as far as a pass needs it. */
export type Entry = Pick<Api.Step, 'name' | 'kind' | 'done'> & Partial<Api.Step>;

/** The steps of an execution that the server has stored, with the order in which they finished. */
export class StepJournal {
  readonly notes: WorkerNotes;
  /** The number of failures that earlier leases have stored. */
  readonly failures: number;
  readonly #entries = new Map<string, Entry>();
  /** The known orders beyond the cursor. */
  readonly #ahead = new Set<number>();
  /** The entries that a wait follows. */
  readonly #beforeWait = new WeakSet<Entry>();
  #cursor: number;

  constructor({ steps = [], last_order = 0, attempt, failures = 0 }: Api.GrantedLease) {
    this.notes = new WorkerNotes(attempt - failures);
    this.#cursor = last_order;
    this.failures = steps.filter(({ kind }) => kind === 'failure').length;
    let hasLaterWait = false;
    for (const [index, step] of [...steps.entries()].reverse()) {
      const entry = { order: index + 1, ...step };
      this.#entries.set(keyOf(step.name, step.use), entry);
      this.notes.read(entry);
      if (isWait(step)) {
        hasLaterWait = true;
      } else if (hasLaterWait) {
        this.#beforeWait.add(entry);
      }
    }
  }

  /** The highest order up to which all are known. A wait that hasn't been seen to end has a higher one. */
  get cursor(): number {
    return this.#cursor;
  }

  get entries(): ReadonlyMap<string, Entry> {
    return this.#entries;
  }

  find(name: string, use: number): Entry | undefined {
    return this.#entries.get(keyOf(name, use));
  }

  /** Returns the uses of a name from this one on if all are failures, and otherwise none. */
  lastFailures(name: string, from: number): number[] {
    const uses: number[] = [];
    while (this.find(name, from + uses.length)?.kind === 'failure') {
      uses.push(from + uses.length);
    }
    return this.find(name, from + uses.length) ? [] : uses;
  }

  /** Returns whether a call was made between a failure and the note that has revoked it. */
  followsRevokedFailure(since: number, attempt = 0): boolean {
    return this.notes.revocations.some(({ name, use, note }) => {
      const failedAt = Object(this.find(name, use)?.result).ranks?.[0];
      return since >= failedAt && since < (note.order ?? 0) && attempt <= (note.attempt ?? 0);
    });
  }

  precedesWait(entry: Entry): boolean {
    return this.#beforeWait.has(entry);
  }

  /** Adds a finished step. */
  add(entry: Entry): void {
    const order = entry.order ?? this.#cursor + 1;
    this.#entries.set(keyOf(entry.name, entry.use), { ...entry, order });
    this.notes.read(entry);
    if (order > this.#cursor) {
      this.#ahead.add(order);
    }
    while (this.#ahead.delete(this.#cursor + 1)) {
      this.#cursor++;
    }
  }
}

/** Identifies one use of a name. No name contains NUL. */
export function keyOf(name: string, use = 1): string {
  return use === 1 ? name : `${name}\0${use}`;
}

/** Returns whether the handler has waited for an entry, which it hasn't for an event that was sent early. */
export function isWait({ kind, until }: Entry): boolean {
  return until !== undefined || kind === 'children';
}
