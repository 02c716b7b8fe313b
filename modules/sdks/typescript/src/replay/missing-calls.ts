import type { FinalFailures } from './final-failures.js';
import type { StoredCall } from './history.js';
import { GRACE_MS, PATIENCE_MS } from './idle-timer.js';
import type { Joins } from './joins.js';
import type { PassState } from './pass-state.js';
import { type Call, describe } from './pending-call.js';

/** The idle times after which a pass is unwound, and after which it gives up. */
const FIRST_PROBE = { unwindMs: GRACE_MS, endMs: 10 * GRACE_MS };
/** Unwinding hides the errors of other branches, so the pass that follows a failed probe first waits for them. */
const SECOND_PROBE = { unwindMs: PATIENCE_MS / 4, endMs: PATIENCE_MS };

/**
 * Resolves a pass whose new calls are held because it hasn't reached its history. Either the code has changed, or
 * another branch is late. That branch may be queued behind a limiter whose permit a held call owns, so the pass is
 * unwound to find out. If the missing calls are then made, this worker's next pass doesn't wait for them.
 */
export class MissingCalls {
  /** The calls that were held when the pass was unwound. */
  #probed: Call[] | undefined;

  constructor(
    private readonly pass: PassState,
    private readonly joins: Joins,
    private readonly failures: FinalFailures,
  ) {}

  get isProbing(): boolean {
    return this.#probed !== undefined;
  }

  /** Takes a turn in which nothing else can happen. */
  resolve(held: Call[]): void {
    const { pass, joins, failures } = this;
    const { history, idle, marks, queue } = pass;
    const call = (this.#probed ?? held).find((each) => history.obstacle(each));
    // While other branches wait, a native join can have stored steps without ever showing an overlap.
    const mayBeNative = marks.showConcurrency || (call?.site.branch !== undefined && !history.proven);
    const hasOtherBranch = mayBeNative || joins.hasBranchWithout(queue.pending) || joins.hasQueued;
    // A branch that has failed explains why its calls are missing.
    const errors = joins.errors.filter((error) => !failures.isFinal(error));
    const probe = history.proven ? SECOND_PROBE : FIRST_PROBE;
    const mayArrive = call && hasOtherBranch && errors.length === 0;
    if (mayArrive && (pass.host.stopping.aborted || pass.host.job.signal.aborted)) {
      this.#probed = undefined;
      pass.repeat();
      return;
    }
    if (mayArrive && !idle.hasPassed(this.#probed ? probe.endMs : probe.unwindMs)) {
      return;
    }
    if (mayArrive && !this.#probed) {
      this.#probed = held;
      pass.unwind([...queue.pending]);
      return;
    }
    this.#probed = undefined;
    // A call that is made after the pass has ended still counts for the next one.
    pass.keepProof();
    if (errors.length > 0) {
      pass.fail(errors[0]);
    } else if (!call || (mayArrive && probe === FIRST_PROBE)) {
      pass.repeat();
    } else {
      pass.reject(messageOf(call, history.obstacle(call) as StoredCall), false);
    }
  }
}

function messageOf(call: Call, missing: StoredCall): string {
  return (
    `the handler reached the new ${describe(call)} before the stored ${describe(missing)}, so nothing new has run. ` +
    'If its code has changed, restore it, guard a new step with job.changed, or name a removed one in job.retire. ' +
    'If the steps are named after a list that can change, read the list in a step, and retire them. ' +
    'If a timer or a read has chosen another path, make that decision in a step'
  );
}
