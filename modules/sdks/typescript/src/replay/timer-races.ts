import type { CallQueue } from './call-queue.js';
import type { Call } from './pending-call.js';

/**
 * Finds the running steps that have lost a race to something other than a call, such as a timer. Only the order of calls
 * is stored, so the step wins in the next pass.
 *
 * The sign is that the handler makes a call although none has just been settled, and that the step's async stack, which
 * ends at a race that is over, leads nowhere.
 */
export class TimerRaces {
  readonly #queue: CallQueue;
  readonly #suspects = new Set<Call>();

  constructor(queue: CallQueue) {
    this.#queue = queue;
  }

  /** Called when the handler makes a call outside a step. */
  onCall(): void {
    const { pending, turns, settledInTurn } = this.#queue;
    for (const call of turns > settledInTurn ? pending : []) {
      const { kind, isRunning, promise, turn } = call;
      if (kind === 'step' && isRunning && turn < turns && isRacing(call)) {
        promise.probe();
        this.#suspects.add(call);
      }
    }
  }

  /** Returns a step that has lost such a race. Call it in the turn after `onCall`. */
  takeLoser(): Call | undefined {
    const loser = [...this.#suspects].find((call) => isRacing(call) && !call.promise.trace?.blocksHandler);
    this.#suspects.clear();
    return loser;
  }
}

function isRacing({ promise }: Call): boolean {
  return promise.isCombined && !promise.hasLost && !promise.trace?.isBranch;
}
