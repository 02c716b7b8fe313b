// Frozen: see README.md in this folder.

import { performance } from 'node:perf_hooks';
import { setImmediate, setTimeout } from 'node:timers';
import v8 from 'node:v8';
import { safely } from '../../errors/error-text.js';
import type { Call } from '../pending-call.js';
import { StepSubscription } from '../step-work.js';
import { CallPromise } from './call-promise.js';
import { TrackedPromise, Tracking } from './tracked-promise.js';

type Tracked = TrackedPromise<Branches>;

/** A combinator has settled before all its branches, or after it has ignored the rejection of one. */
export interface RaceEnd {
  /** The result that has led to its creation. */
  origin: Call | undefined;
  /** The result that has led to its end. */
  winner: Call | undefined;
  branch: number;
  /** The last replayed results of the rejected branches. */
  failed: Call[];
  hasLoser: boolean;
}

interface BranchListener {
  isInsideStep(): boolean;
  /** A branch has ended, after the result of this call if it has received one, or a step has begun to await a branch. */
  onChange(last?: Call): void;
  onRaceEnd(end: RaceEnd): void;
}

const MAX_DETACHED = 8;
const isDetached = ({ isSubscribed, isSettled }: Tracked) => !isSubscribed && !isSettled;

const OBSERVED = new Set<Branches>();
/** The owner of the running code, and of code that no hook announces. */
let current: Branches | undefined;
let fallback: Branches | undefined;
let stopHooks: (() => void) | undefined;

/**
 * Counts the branches of one pass with Node's promise hooks. If there are more than its calls block, one is working
 * outside steps. A combinator shows as a new promise for which several subscriptions are made at once, whether by
 * `Promise.race` or by the executor of `new Promise`.
 *
 * It misses branches that communicate through callbacks, and all branches in a runtime without hooks.
 */
export class Branches {
  readonly isSupported: boolean;
  readonly startedAt = performance.now();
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
  listener: BranchListener | undefined;
  /** The combinators that have a pending branch. */
  readonly #combinators = new Set<Tracked>();
  /** The promises of their branches. The loser of a race counts if it may have made a call. */
  readonly #branches = new Set<object | undefined>();
  /** The promises of this microtask that are no subscriptions. The newest without a subscriber gets the next input. */
  #created: Tracked[] = [];
  /** Some from earlier microtasks that had no subscriber. */
  #detached: Tracked[] = [];
  /** The functions that have made a call, and that nothing awaits. */
  readonly #unawaited = new Set<Tracked>();
  /** The subscription whose reaction is running, and the latest result that has led to that. */
  #running: Tracked | undefined;
  #cause: Call | undefined;
  #hasEnded = false;
  #index = 0;
  #lastCall = 0;
  #lastCaller = 0;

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

  constructor(readonly isFromStart: boolean) {
    OBSERVED.add(this);
    stopHooks ??= safely(() => v8.promiseHooks.createHook(Branches.#HOOKS) as () => void);
    this.isSupported = stopHooks !== undefined;
  }

  /** Includes the handler's own path. */
  get count(): number {
    return 1 + this.#unawaited.size + this.#branches.size - (this.#combinators.size && this.waiting.length);
  }

  /** Whether the handler has had a race, or has a function that nothing awaits, and that may report to a callback. */
  get mayRace(): boolean {
    return this.hasRaced || this.#detached.some(isDetached);
  }

  get cause(): Call | undefined {
    return this.#cause;
  }

  /** The combinators that haven't settled. */
  get waiting(): Tracked[] {
    return [...this.#combinators].filter(({ isSettled }) => !isSettled);
  }

  /** Whether a branch that may have made a call is still running after its combinator has ended. */
  get hasLoser(): boolean {
    const losers = [...this.#combinators].flatMap(({ isSettled, members = [] }) => (isSettled ? [...members] : []));
    return losers.some(({ parent }) => this.#branches.has(parent?.promise));
  }

  /** Is called just before the promise of a call is created. Returns the call whose result has led to this one. */
  onCall(): Call | undefined {
    if (current !== this) {
      this.isIncomplete ||= this.#lastCall > 0 && !this.isFromStart;
      this.#resume(undefined);
      queueMicrotask(Branches.#HOOKS.after);
    }
    const callers = this.#created.slice(this.#created.findLastIndex(({ index }) => index <= this.#lastCaller) + 1);
    callers.forEach((caller) => caller.isSettled || this.#unawaited.add(caller));
    this.#lastCall = this.#lastCaller = this.#index + 1;
    if (this.#cause) {
      this.#cause.hasSuccessor = true;
    }
    return this.#cause;
  }

  onResult(call: Call): void {
    const tracked = Tracking.of<Tracked>(call.promise.promise);
    this.#lastCall = ++this.#index;
    if (tracked) {
      tracked.outcomeCause = call;
    }
  }

  /** Takes the pending microtasks for a reaction to the suspension. */
  unwind(): void {
    if (!this.isUnwinding) {
      this.isUnwinding = true;
      // The worker's rejections don't follow from the reaction that ran last.
      this.#running = current === this ? this.#running : undefined;
      this.#lastCall = ++this.#index;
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

  /** Ends the observation, unless a branch or a `finally` block is still running. */
  close(maxCleanupMs: number): void {
    if ((this.pending.cleanup > 0 || this.#combinators.size > 0) && maxCleanupMs > 0) {
      setTimeout(() => this.close(0), maxCleanupMs).unref();
    } else if (OBSERVED.delete(this) && OBSERVED.size === 0) {
      stopHooks?.();
      stopHooks = current = undefined;
    }
  }

  #resume(running: Tracked | undefined): void {
    // Several jobs can await one promise, as from a cache.
    const [own, other] = [running?.cause, running?.parent?.owner === this ? running.parent.outcomeCause : undefined];
    current = this;
    // A long-running loop must not keep its earlier promises alive.
    if (this.#running) {
      this.#running.parent = undefined;
    }
    this.#running = running;
    this.#cause = (other?.settledAt ?? 0) > (own?.settledAt ?? 0) ? other : own;
    if (this.#created.some(isDetached)) {
      this.#detached = [...this.#detached, ...this.#created].filter(isDetached).slice(0, MAX_DETACHED);
    }
    this.#created = [];
  }

  /** A promise that the handler only awaits has the index 0. */
  #track(promise: object, index = ++this.#index): Tracked {
    return new TrackedPromise(this, promise, index, this.#cause, this.#lastCaller);
  }

  #onSubscription(input: Tracked, parent: Tracked): void {
    const created = this.#created;
    input.parent = parent;
    input.awaits = this.isUnwinding ? 'cleanup' : 'work';
    this.pending[input.awaits]++;
    this.#lastCaller = input.index;
    if (input.cause && !input.cause.hasSuccessor) {
      input.cause.work = (input.cause.work ?? new Set()).add(input);
    }
    // An async function that returns a promise can't also be a branch of it.
    parent.members?.forEach((each) => each.parent === this.#running && this.#removeMember(each));
    // The inputs of a `new Promise` are known once it is awaited. The last link of each chain is a branch.
    parent.owner.#removeMember(parent);
    const inputs = parent === created.at(-1) && !parent.members ? parent.inputs : undefined;
    const ends = inputs?.filter((each) => !each.isSubscribed && each.parent?.isSettled === false);
    if (ends && ends.length > 1) {
      ends.forEach((each) => this.#addMember(parent, each));
    }
    while (created.at(-1)?.isSubscribed || created.at(-1)?.isSettled) {
      created.pop();
    }
    const target = created.at(-1);
    if (target) {
      this.#addInput(target, input, parent);
    }
  }

  /** A standard combinator subscribes only to older promises, and to the settled ones in which it wraps plain values. */
  #addInput(target: Tracked, input: Tracked, parent: Tracked): void {
    target.inputs ??= [];
    const { inputs } = target;
    input.target = target;
    input.position = parent.target === target ? parent.position : inputs.length;
    inputs.push(input);
    target.isStandard &&= parent.index < target.index || parent.isSettled;
    if (target.isStandard && inputs.length > 1) {
      const added = inputs.length === 2 ? inputs : [input];
      added.forEach((each) => (each.parent?.index ?? 0) <= target.lastCaller && this.#addMember(target, each));
    }
  }

  #addMember(combinator: Tracked, input: Tracked): void {
    if (input.awaits && input.parent) {
      combinator.members = (combinator.members ?? new Set()).add(input);
      this.#combinators.add(combinator);
      this.#branches.add(input.parent.promise);
    }
  }

  #removeMember(input: Tracked): boolean {
    const { target } = input;
    if (!target?.members?.delete(input)) {
      return false;
    }
    this.#branches.delete(input.parent?.promise);
    if (target.members.size === 0) {
      this.#combinators.delete(target);
    }
    return true;
  }

  /** Is called when a subscription fires or settles. */
  #onFired(input: Tracked): void {
    const { awaits, target, cause } = input;
    if (!awaits) {
      return;
    }
    input.awaits = undefined;
    this.pending[awaits]--;
    if (cause?.work?.delete(input) && input.parent?.isSettled && !input.parent.outcomeCause) {
      cause.rounds++;
    }
    if (awaits === 'cleanup') {
      this.unwind();
    }
    if (target && this.#removeMember(input)) {
      target.hasSuspension ||= this.isUnwinding;
      const last = this.#cause === cause ? undefined : this.#cause;
      // The branch has ended, whatever timers it leaves behind.
      if (!this.isUnwinding) {
        last?.work?.clear();
      }
      if (last?.interval && input.parent && !this.isUnwinding) {
        this.#watchRejection(input.parent, target, last);
      }
      this.listener?.onChange(last);
    }
  }

  /** The hooks don't show a promise's outcome, so `Promise.any` after a rejection would look like `Promise.all`. */
  #watchRejection({ promise }: Tracked, combinator: Tracked, last: Call): void {
    const record = () => {
      last.hasFailedBranch = true;
      combinator.failed ??= [];
      combinator.failed.push(last);
    };
    Branches.run(undefined, () => CallPromise.onRejection(promise, record));
  }

  #onSettled(tracked: Tracked): void {
    const running = current === this ? this.#running : undefined;
    tracked.isSettled = true;
    tracked.inputs = undefined;
    tracked.outcomeCause ??= running && this.#cause;
    this.joined.delete(tracked);
    this.#unawaited.delete(tracked);
    if (tracked.awaits && tracked.target?.inputs?.at(-1) === tracked) {
      // It only wraps a plain value for `await`.
      tracked.target.inputs.pop();
    }
    this.#onFired(tracked);
    if (tracked.hasSuspension) {
      this.unwind();
    } else if (tracked.members?.size || tracked.failed) {
      const { members = new Set(), failed = [] } = tracked;
      const hasNoCall = ({ index, promise }: Tracked) => index > this.#lastCall && !CallPromise.includes(promise);
      members.forEach(({ parent }) => parent && hasNoCall(parent) && this.#branches.delete(parent.promise));
      const hasLoser = [...members].some(({ position }) => position !== running?.position);
      if (running?.target === tracked && (hasLoser || failed.length > 0)) {
        const winner = (running.parent?.owner === this && running.parent.outcomeCause) || this.#cause;
        this.hasRaced ||= hasLoser;
        this.listener?.onRaceEnd({ origin: tracked.cause, winner, branch: running.position, failed, hasLoser });
      }
    }
  }

  static readonly #HOOKS = {
    init(promise: object, parent: object | undefined): void {
      const awaited = parent && (Tracking.of<Tracked>(parent) ?? (current ? current.#track(parent, 0) : undefined));
      if (awaited) {
        awaited.isSubscribed = true;
        awaited.owner.#unawaited.delete(awaited);
      }
      if (current) {
        const tracked = current.#track(promise);
        awaited ? current.#onSubscription(tracked, awaited) : current.#created.push(tracked);
      } else if (awaited?.index && !awaited.isSettled && awaited.owner.listener?.isInsideStep()) {
        awaited.owner.joined.add(awaited);
        awaited.owner.listener.onChange();
      }
      if (parent && !current) {
        StepSubscription.onInit(promise);
      }
    },
    before(promise: object): void {
      const tracked = Tracking.of<Tracked>(promise);
      if (tracked?.index && OBSERVED.has(tracked.owner)) {
        tracked.owner.#resume(tracked);
        tracked.owner.#onFired(tracked);
        current = tracked.owner;
      } else {
        current = fallback;
      }
    },
    after(): void {
      current = fallback;
    },
    settled(promise: object): void {
      const tracked = Tracking.of<Tracked>(promise);
      if (tracked) {
        tracked.owner.#onSettled(tracked);
      }
      StepSubscription.onSettled(promise);
    },
  };
}
