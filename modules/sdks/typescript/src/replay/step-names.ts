import type { Call, NameState } from './pending-call.js';
import type { Entry, StepJournal } from './step-journal.js';
import { type StoredError, storedError } from './stored-errors.js';

/** Further tries of one step are replayed with the last error, which bounds the stored value. */
const MAX_STORED_ERRORS = 20;

/** The value of a step of the kind `failure`. Release 1.2 stored only the error. */
export interface StoredFailure extends StoredError {
  /** When each try failed, among the orders of the other steps. */
  ranks?: number[];
  /** The errors of the tries before the last. */
  earlier?: StoredError[] | undefined;
  /** Stored before any wait. The handler may still rethrow it, and then a note revokes it. */
  provisional?: true | undefined;
  /** The handler caught it in its last attempt. */
  last?: true | undefined;
}

/** Numbers the uses of step names in one pass, and matches them with what earlier passes have stored. */
export class StepNames {
  #states = new Map<string, NameState>();
  #beforeHandler = new Map<string, NameState>();
  #waits = 0;

  constructor(private readonly journal: StepJournal) {}

  /** Middleware can run the handler again, which replays its steps instead of repeating them. */
  beginHandler(isFirst: boolean): void {
    if (isFirst) {
      this.#beforeHandler = copyOf(this.#states);
    } else {
      this.#states = copyOf(this.#beforeHandler);
    }
  }

  /** Returns the state of a name for its next call, past the stored failures that have been replayed. */
  next(name: string, isWait: boolean): NameState {
    const state = this.#states.get(name) ?? { use: 1, successes: 0, failed: [], replays: 0, waitsAtReplay: 0 };
    this.#states.set(name, state);
    this.#waits += Number(isWait);
    while (!state.pending && this.#isReplayed(state, this.journal.find(name, state.use))) {
      advance(state);
    }
    return state;
  }

  /** Returns the use of a step whose result the handler has just received. */
  lastUse(name: string): number {
    return (this.#states.get(name)?.use ?? 1) - 1;
  }

  /** Returns the next try of a stored failure. */
  replay(state: NameState, entry: Entry): { rank: number; error: Partial<StoredError> } {
    const { ranks, earlier, ...last }: Partial<StoredFailure> = Object(entry.result);
    const index = state.replays++;
    state.waitsAtReplay = this.#waits;
    return { rank: ranks?.[index] ?? entry.order ?? 0, error: earlier?.[index] ?? last };
  }

  /** Returns whether a stored failure holds even if the handler throws it. */
  isPermanent(entry: Entry): boolean {
    return !Object(entry.result).provisional || this.journal.precedesWait(entry);
  }

  /** Returns the names whose last try has failed, and isn't stored. */
  failing(): [name: string, state: NameState][] {
    return [...this.#states].filter(([, state]) => state.failed.length > 0);
  }

  get hasRepeats(): boolean {
    return [...this.#states.values()].some((state) => state.successes > 1);
  }

  #isReplayed(state: NameState, entry: Entry | undefined): boolean {
    if (entry?.kind !== 'failure') {
      return false;
    }
    if (this.journal.notes.isRetried(entry)) {
      return true;
    }
    const { ranks }: Partial<StoredFailure> = Object(entry.result);
    // Release 1.2 didn't count the tries, but they all came before a wait.
    return ranks ? state.replays >= ranks.length : state.replays > 0 && this.#waits > state.waitsAtReplay;
  }
}

/** Moves on to the next use of a name. */
export function advance(state: NameState): void {
  Object.assign(state, { use: state.use + 1, failed: [], replays: 0 });
}

/** Returns the value that stores the failed tries of a step. */
export function storedFailure(tries: Call[], provisional?: true): StoredFailure {
  const earlier = tries.slice(0, Math.min(tries.length - 1, MAX_STORED_ERRORS));
  return {
    ...storedError(tries.at(-1)?.failure?.error),
    ranks: tries.map(({ failure }) => failure?.rank ?? 0),
    earlier: earlier.length > 0 ? earlier.map(({ failure }) => storedError(failure?.error)) : undefined,
    provisional,
  };
}

function copyOf(states: Map<string, NameState>): Map<string, NameState> {
  return new Map([...states].map(([name, state]) => [name, { ...state, pending: undefined, failed: [] }]));
}
