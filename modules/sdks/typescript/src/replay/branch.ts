// Tracks which code runs in which branch of `job.all`.
import { AsyncLocalStorage } from 'node:async_hooks';

/** One call of `job.all`. */
export interface Join {
  /** The pass that it belongs to. */
  owner: object;
  parent: Branch | undefined;
  /** The number of branches that its `concurrency` still holds back. */
  queued: number;
  isSerial: boolean;
  /** By the index of the branch. */
  errors: Map<number, unknown>;
}

/** One function that was passed to `job.all`. */
export interface Branch {
  join: Join;
  /** Set once the worker has rejected one of its calls to end the pass. */
  interruption: { error: unknown } | undefined;
}

const current = new AsyncLocalStorage<Branch>();

export function insideBranch(branch: Branch, work: () => unknown): unknown {
  return current.run(branch, work);
}

export function currentBranch(owner: object): Branch | undefined {
  const branch = current.getStore();
  return branch?.join.owner === owner ? branch : undefined;
}

/** Notes that the worker rejects a call of this branch to end the pass. */
export function interrupt(branch: Branch | undefined, error: unknown): void {
  for (const each of pathOf(branch)) {
    each.interruption ??= { error };
  }
}

/** Returns the join that has two calls in different branches, if any. */
export function joinOf(first: Branch | undefined, second: Branch | undefined): Join | undefined {
  return pathOf(first).find((a) => pathOf(second).some((b) => a !== b && a.join === b.join))?.join;
}

/** Returns a branch and those that contain it. */
export function pathOf(branch: Branch | undefined): Branch[] {
  return branch ? [branch, ...pathOf(branch.join.parent)] : [];
}
