import { setImmediate, setTimeout } from 'node:timers';
import v8 from 'node:v8';
import { safely } from '../errors/error-text.js';
import { Causes } from './causes.js';
import type { Cause } from './pending-call.js';

/** A promise that a handler has created outside steps. */
interface Tracked {
  owner: Branches;
  promise: Promise<unknown>;
  index: number;
  cause: Cause;
  /** For a combinator, the subscriptions to its pending branches. */
  members?: Set<object>;
  /** Set once it has settled, to the index at the last call or result before that. */
  settledAfter: number | undefined;
  /** Set while it is a subscription that hasn't fired. */
  awaits: 'work' | 'cleanup' | undefined;
  /** Whether it is a combinator that has received the suspension. */
  hasSuspension?: boolean;
  /** Whether it is a combinator with a branch that had already ended. */
  wasDecided?: boolean;
}

/** Its constructor returns the given object, so that a subclass adds its fields to that. */
const Extension = function (this: unknown, target: object) {
  return target ?? this;
} as unknown as new (
  target: object,
) => object;

/** Keeps a record in a private field of its promise, which is much cheaper than a `WeakMap`. */
class Tracking extends Extension {
  readonly #tracked: Tracked;

  constructor(tracked: Tracked) {
    super(tracked.promise);
    this.#tracked = tracked;
  }

  static of(promise: object): Tracked | undefined {
    return #tracked in promise ? promise.#tracked : undefined;
  }
}

const OBSERVED = new Set<Branches>();
/** The owner of the running code, and of code that no hook announces. */
let current: Branches | undefined;
let fallback: Branches | undefined;
let stopHooks: (() => void) | undefined;

/**
 * Counts the branches of one pass with Node's promise hooks. If there are more than its calls block, one is working
 * outside steps. A combinator, such as `Promise.race`, shows as a new promise that at once subscribes to several older ones.
 *
 * The count only makes a pass wait. It misses some functions that nothing awaits yet, and all branches in a runtime without
 * hooks. Decisions that have had an effect are protected by `ResultOrder` instead.
 */
export class Branches {
  readonly isSupported: boolean;
  readonly causes = new Causes();
  /** Whether the running code reacts to the suspension, as a `finally` block does. */
  isUnwinding = false;
  /** Whether a call has come from code that began before the hooks were enabled. */
  isIncomplete = false;
  /** Whether a combinator has ended before one of its branches. */
  hasRaced = false;
  /** Counts the subscriptions that haven't fired. Those for cleanup were made in reaction to the suspension. */
  readonly pending = { work: 0, cleanup: 0 };
  /** The handler's pending promises that a step awaits. */
  readonly joined = new Set<object>();
  listener:
    | {
        isInsideStep(): boolean;
        onJoin(): void;
        onBranchEnd(): void;
        onRaceEnd(origin: Cause, wasDecided: boolean): void;
      }
    | undefined;
  /** The branches of combinators, by subscription. */
  readonly #members = new Map<object, { branch: object; combinator: Tracked }>();
  /** The newest promise, while it can still be a combinator. Promises after `lastSubscription` can't make calls. */
  #candidate: { combinator: Tracked; lastSubscription: number; first?: [object, object] } | undefined;
  #previousCandidate: { combinator: Tracked; lastSubscription: number } | undefined;
  /** The promises since the last subscription. If a call follows, they belong to the functions that make it. */
  readonly #callers: Tracked[] = [];
  readonly #unawaited = new Set<object | undefined>();
  #hasEnded = false;
  #index = 0;
  #lastCall = 0;
  #lastSubscription = 0;

  /** Runs code of a handler, or without an owner, code of the worker or a step. */
  static run<T>(owner: Branches | undefined, action: () => T): T {
    const outer = current;
    current = owner;
    try {
      return action();
    } finally {
      current = outer;
    }
  }

  constructor() {
    OBSERVED.add(this);
    stopHooks ??= safely(() => v8.promiseHooks.createHook(Branches.#HOOKS) as () => void);
    this.isSupported = stopHooks !== undefined;
  }

  /** Whether a combinator that has received the suspension still has a pending branch. */
  get hasInterrupted(): boolean {
    return [...this.#members.values()].some(({ combinator }) => combinator.hasSuspension);
  }

  /** Includes the handler's own path. The loser of a race counts if it may have made a call. */
  get count(): number {
    if (this.#members.size === 0) {
      return 1 + this.#unawaited.size;
    }
    const [branches, waiting] = [new Set<object>(), new Set<Tracked>()];
    for (const { branch, combinator } of this.#members.values()) {
      if (combinator.settledAfter === undefined) {
        waiting.add(combinator);
      }
      if ((Tracking.of(branch)?.index ?? 0) <= (combinator.settledAfter ?? Infinity)) {
        branches.add(branch);
      }
    }
    return 1 + this.#unawaited.size + branches.size - waiting.size;
  }

  onCall(): void {
    if (current !== this) {
      this.isIncomplete ||= this.#lastCall > 0;
      current = this;
      queueMicrotask(Branches.#HOOKS.after);
    }
    this.#callers.splice(0).forEach((caller) => caller.settledAfter ?? this.#unawaited.add(caller.promise));
    this.onResult();
  }

  onResult(): void {
    this.#lastCall = ++this.#index;
  }

  /** The promises of the combinators that have a pending branch. */
  get combinators(): Set<Promise<unknown>> {
    return new Set([...this.#members.values()].map(({ combinator }) => combinator.promise));
  }

  hasPendingCombinator(origin: Cause): boolean {
    return [...this.#members.values()].some(
      ({ combinator: { cause, settledAfter } }) => cause === origin && settledAfter === undefined,
    );
  }

  /** Takes the pending microtasks for a reaction to the suspension. */
  unwind(): void {
    if (!this.isUnwinding) {
      this.isUnwinding = true;
      this.onResult();
      current = fallback = this.#hasEnded ? undefined : this;
      const end = () => {
        this.isUnwinding = false;
        current = fallback = undefined;
      };
      queueMicrotask(() => process.nextTick(end));
      // The fake timers of a test framework can replace both of those.
      setImmediate(end);
    }
  }

  /** Records that the code that runs next is the worker's. */
  onHandlerEnd(): void {
    this.#hasEnded = true;
    current = fallback = undefined;
  }

  /** Ends the observation, unless a `finally` block can still make a call. */
  close(maxCleanupMs: number): void {
    if ((this.pending.cleanup > 0 || this.hasInterrupted) && maxCleanupMs > 0) {
      setTimeout(() => this.close(0), maxCleanupMs).unref();
    } else if (OBSERVED.delete(this) && OBSERVED.size === 0) {
      stopHooks?.();
      stopHooks = current = undefined;
    }
  }

  #onInit(promise: Promise<unknown>, parent: object | undefined): void {
    const awaits = parent && (this.isUnwinding ? 'cleanup' : 'work');
    const cause = this.causes.current;
    const tracked: Tracked = { owner: this, promise, cause, index: ++this.#index, awaits, settledAfter: undefined };
    const candidate = this.#candidate;
    new Tracking(tracked);
    if (!parent || !awaits) {
      this.#callers.push(tracked);
      this.#previousCandidate = candidate;
      this.#candidate = { combinator: tracked, lastSubscription: this.#lastSubscription };
      return;
    }
    this.#lastSubscription = tracked.index;
    this.#callers.length = 0;
    this.pending[awaits]++;
    cause.pending.add(promise);
    const { index = 0, settledAfter } = Tracking.of(parent) ?? {};
    if (!candidate || (index >= candidate.combinator.index && settledAfter === undefined)) {
      this.#candidate = undefined;
    } else if (!candidate.first) {
      candidate.first = [promise, parent];
    } else {
      for (const [subscription, branch] of [candidate.first, [promise, parent] as const]) {
        if ((Tracking.of(branch)?.index ?? 0) <= candidate.lastSubscription) {
          this.#members.set(subscription, { branch, combinator: candidate.combinator });
          candidate.combinator.members = (candidate.combinator.members ?? new Set()).add(subscription);
          candidate.combinator.wasDecided ||= Tracking.of(branch)?.settledAfter !== undefined;
          cause.hasForked = true;
        }
      }
    }
  }

  /** Is called when a subscription fires, and when a promise settles. */
  #forget(tracked: Tracked): void {
    const { promise, awaits } = tracked;
    if (!awaits) {
      return;
    }
    tracked.awaits = undefined;
    this.pending[awaits]--;
    tracked.cause.pending.delete(promise);
    if (awaits === 'cleanup') {
      this.unwind();
    }
    const member = this.#members.get(promise);
    if (member) {
      member.combinator.hasSuspension ||= this.isUnwinding;
      this.#members.delete(promise);
      member.combinator.members?.delete(promise);
      if (tracked.cause !== this.causes.current) {
        // The branch has ended, whatever timers it leaves behind.
        this.causes.current.pending.clear();
      }
      this.listener?.onBranchEnd();
    }
  }

  static readonly #HOOKS = {
    init(promise: Promise<unknown>, parent: object | undefined): void {
      const awaited = parent && Tracking.of(parent);
      if (awaited) {
        awaited.owner.#unawaited.delete(parent);
      }
      if (current) {
        current.#onInit(promise, parent);
      } else if (awaited && awaited.settledAfter === undefined && awaited.owner.listener?.isInsideStep()) {
        awaited.owner.joined.add(parent);
        awaited.owner.listener.onJoin();
      }
    },
    before(promise: object): void {
      const tracked = Tracking.of(promise);
      if (tracked && OBSERVED.has(tracked.owner)) {
        const { owner } = tracked;
        owner.#candidate = undefined;
        owner.#callers.length = 0;
        owner.causes.resume(tracked.cause);
        owner.#forget(tracked);
        current = owner;
      } else {
        current = fallback;
      }
    },
    after(): void {
      current = fallback;
    },
    settled(promise: object): void {
      const tracked = Tracking.of(promise);
      if (tracked) {
        const { owner } = tracked;
        tracked.settledAfter = owner.#lastCall;
        owner.joined.delete(promise);
        owner.#unawaited.delete(promise);
        if (tracked.hasSuspension) {
          owner.unwind();
        } else if (tracked.members?.size) {
          owner.hasRaced = true;
          owner.listener?.onRaceEnd(tracked.cause, tracked.wasDecided === true);
        }
        owner.#forget(tracked);
        // A combinator wraps each plain value in a settled promise.
        owner.#candidate = owner.#candidate?.combinator === tracked ? owner.#previousCandidate : owner.#candidate;
      }
    },
  };
}
