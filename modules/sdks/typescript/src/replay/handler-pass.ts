import { inspect } from 'node:util';
import { chainOf, summaryOf } from '../errors/error-text.js';
import { JobFailedError } from '../errors/outcome-errors.js';
import { JobFailure } from '../tasks/leased-job.js';
import { JobSuspension } from '../tasks/resumable.js';
import { Branches } from './branches.js';
import { CallPromise } from './call-promise.js';
import { CallQueue } from './call-queue.js';
import { Marks } from './marks.js';
import { Pacer, type PacerListener } from './pacer.js';
import { type Call, describe, isBlocked, isUnhandled, type NameState } from './pending-call.js';
import { MIN_SNOOZE, RaceGuard } from './race-guard.js';
import { guard } from './rejection-guard.js';
import { Reordering } from './reordering.js';
import { ResultOrder } from './result-order.js';
import type { StepHost } from './step-host.js';
import { keyOf, StepJournal } from './step-journal.js';
import { advance, StepNames } from './step-names.js';
import { enclosingStep } from './step-work.js';
import { forgetErrors, recreatedError } from './stored-errors.js';
import { MAX_STEPS } from './worker-notes.js';

const MAX_NAME_LENGTH = 128;

export interface PassListener extends PacerListener {
  /** The pass stays open while these calls are blocked, so the server must begin their waits and report their ends. */
  onWaiting(calls: Call[]): void;
  /** Sets `job.suspended`. */
  onSuspended(isSuspended: boolean): void;
  /** A call will throw a stored failure. */
  onReplay(call: Call): void;
  /** The handler has returned while a function was awaiting this wait. */
  onDropped(call: Call): void;
}

/**
 * One pass of a handler through its steps. A wait stays pending while anything else can make progress. Once the handler is
 * blocked, all waits are rejected with a `JobSuspension`, which runs its `finally` blocks.
 *
 * A handler can catch anything, so a suspension or a misuse is recorded here before it is thrown. From then on, no step
 * starts, and the record decides the outcome.
 */
export class HandlerPass {
  readonly journal: StepJournal;
  readonly names: StepNames;
  readonly queue: CallQueue;
  readonly marks: Marks;
  readonly order: ResultOrder;
  readonly races: RaceGuard;
  readonly reordering: Reordering = new Reordering(this);
  readonly pacer: Pacer;
  hasStepAfterFailure = false;
  /** Set while the handler's error is being recorded. A step that began then would outlast the lease. */
  isThrowing = false;
  readonly #listener: PassListener;
  readonly #host: StepHost;
  readonly #keys: Set<string>;
  readonly #recreated: unknown[] = [];
  /** The handlers and middleware that have ended, and wait for the running steps. */
  readonly #endings: { hasThrown: boolean; resume(): void }[] = [];
  #suspension: Call[] | undefined;
  #isClosed = false;
  #failure: { error: unknown } | undefined;

  constructor(host: StepHost, listener: PassListener) {
    const { lease } = host;
    this.#host = host;
    this.journal = new StepJournal(lease);
    this.names = new StepNames(this.journal);
    this.queue = new CallQueue(this.journal, () => this.#turn());
    this.marks = new Marks(lease, () => this.order.markForReport());
    this.order = new ResultOrder(host, this);
    this.races = new RaceGuard(host, this);
    this.pacer = new Pacer(host, this, listener);
    this.#keys = new Set(this.journal.keys());
    this.#listener = listener;
  }

  /** The calls that were blocked when the handler was suspended. */
  get suspension(): Call[] | undefined {
    return this.#failure ? undefined : this.#suspension;
  }

  /** The number of steps that are stored or have been called. */
  get size(): number {
    return this.#keys.size;
  }

  /** Makes a call. Unless its result is stored, `start` must store one, or block the call. Throws if it is refused. */
  call(kind: Call['kind'], name: string, start: (call: Call) => unknown, read: Call['read']): Promise<unknown> {
    this.#requireActive({ kind, name });
    const state = this.#enter(kind, name);
    const outer = enclosingStep(this);
    if (outer === undefined) {
      this.#host.branches.onCall();
    }
    let settle: Call['settle'] = () => {};
    const result = new Promise((resolve, reject) => {
      settle = (settlement) => {
        if (outer === undefined) {
          this.races.onResult(call);
        }
        return 'error' in settlement ? reject(settlement.error) : resolve(settlement.value);
      };
    });
    result.catch(() => {});
    const promise = new CallPromise(result, () => this.queue.schedule());
    const [{ settled: madeAt, turns: turn }, { use }, since] = [this.queue, state, this.order.received];
    const cause = this.#host.branches.causes.current;
    const call: Call = { kind, name, state, cause, promise, settle, read, outer, use, madeAt, turn, since, passed: 0 };
    this.pacer.onCall(call);
    const stored = this.journal.find(name, state.use);
    state.pending = kind === 'snooze' ? undefined : call;
    this.queue.pending.add(call);
    this.queue.schedule();
    this.hasStepAfterFailure ||= kind === 'step' && this.queue.rejected.length > 0;
    if (stored?.kind === 'failure') {
      const { rank, error } = this.names.replay(state, stored);
      call.failure = { rank, error: recreatedError(error), stored };
      this.#recreated.push(call.failure.error);
      this.#listener.onReplay(call);
    } else if (stored?.done) {
      for (const inner of this.journal.notes.inside(name)) {
        this.names.next(inner, false).outer = name;
      }
    }
    this.races.admit(
      call,
      () => stored?.done || Branches.run(undefined, () => this.queue.track(this.#start(call, start))),
    );
    return result;
  }

  async #start(call: Call, start: (call: Call) => unknown): Promise<void> {
    call.isRunning = true;
    try {
      await start(call);
    } catch (error) {
      this.queue.fail(call, error);
    }
    call.isRunning = false;
    this.pacer.onActivity();
  }

  #requireActive(call: Pick<Call, 'kind' | 'name'>): void {
    const step = call.kind === 'step' ? undefined : enclosingStep(this);
    if (step !== undefined) {
      throw this.reject(
        `${describe(call)} was called inside the step "${step}", whose work would run again; wait between steps`,
      );
    }
    this.throwIfFailed();
    if (this.#suspension) {
      this.pacer.onLateCall(call.name, this.names.next(call.name, false).use, describe(call));
      this.#host.branches.unwind();
    }
    // A running step can finish its nested steps.
    if (this.#suspension || this.isThrowing || (this.queue.isEnding && enclosingStep(this) === undefined)) {
      throw new JobSuspension();
    }
    if (this.#isClosed) {
      throw new JobFailure('the handler has already ended', { final: true });
    }
  }

  #enter(kind: Call['kind'], name: string): NameState {
    if (kind === 'snooze') {
      return this.names.next('', false);
    }
    this.checkName('step name', name);
    const state = this.names.next(name, kind !== 'step');
    if (kind === 'event' && (state.pending || (state.use > 1 && !this.journal.find(name, state.use - 1)?.timed_out))) {
      throw this.reject(
        `the name "${name}" is used twice, but an event has one value; use a new name such as "${name}-2", ` +
          'or keep the promise and await it again',
      );
    }
    if (kind === 'event' && state.use > 1 && !this.marks.isSupported) {
      throw this.reject(
        `repeating the wait for the event "${name}" needs release 1.4 on all nodes of the cluster`,
        false,
      );
    }
    if (state.pending?.kind === 'step' || state.pending?.promise.hasLost === false) {
      throw this.reject(`the step name "${name}" is used twice at the same time; add an ID to the name`);
    }
    if (state.pending) {
      // The earlier wait has lost a race, and keeps its number.
      state.successes++;
      advance(state);
    }
    const outer = state.outer ?? enclosingStep(this);
    const isRepeated = (step: string) => state.successes + this.names.next(step, false).successes > 0;
    if (outer !== undefined && (state.outer !== undefined || isRepeated(outer))) {
      throw this.reject(
        `the step "${name}" is inside the step "${outer}", and one of the names is used twice; add an ID to both names`,
      );
    }
    if (state.use > 1) {
      this.requireOrdered(`the step name "${name}" is used twice, which`);
    }
    const stored = this.journal.find(name, state.use);
    if (stored && (stored.kind === 'failure' ? 'step' : stored.kind) !== kind) {
      throw this.reject(
        `the step "${name}" was stored with the kind ${stored.kind}, but is now used by ` +
          `${describe({ kind, name })}; choose another name`,
      );
    }
    if (this.#keys.add(keyOf(name, state.use)).size > MAX_STEPS) {
      throw this.reject(`the step "${name}" exceeds the limit of ${MAX_STEPS} steps; use children for more work`);
    }
    return state;
  }

  #turn(): void {
    const { queue } = this;
    const next = this.#failure ? undefined : this.pacer.next();
    const isOver = this.#failure || (this.#suspension && this.races.mustRepeat);
    const refused = isOver ? [...queue.pending].filter((call) => !call.isRunning) : [];
    if (next === 'withheld') {
      this.#listener.onWaiting(queue.blocked);
    } else if (next) {
      this.order.onDelivery(next);
      this.#host.budget.onDelivery(next);
      this.pacer.onActivity();
      this.#host.branches.onResult();
      queue.deliver(next);
    } else if (refused.length > 0) {
      this.#failure ? queue.unwind(refused, this.#failure.error) : this.#unwind(refused);
    } else if (queue.isEnding || this.#haveBranchesEnded()) {
      queue.isEnding = true;
      queue.detachedAt = undefined;
      this.#end();
    } else if (!queue.isBusy && !this.#failure && this.pacer.maySuspend()) {
      this.#suspend(queue.blocked);
    } else {
      this.#listener.onWaiting(queue.blocked);
    }
  }

  #haveBranchesEnded(): boolean {
    const { detachedAt, pending } = this.queue;
    const isNeeded = (call: Call) => !isBlocked(call) || (call.promise.isObserved && !call.promise.hasLost);
    return detachedAt !== undefined && ![...pending].some((call) => call.madeAt >= detachedAt && isNeeded(call));
  }

  #suspend(calls: Call[]): void {
    this.#failIfUnhandled();
    if (this.#failure) {
      this.queue.schedule();
    } else {
      this.order.markForReport();
      calls.forEach((call) => Object.assign(call, { hasLost: call.promise.hasLost }));
      this.#suspension = calls;
      this.#unwind(calls);
    }
  }

  /** Suspends a handler at once, because this call's result has led it to another path. */
  repeat(call: Call): void {
    if (!this.#suspension) {
      this.races.mustRepeat = true;
      this.#suspension = [{ ...call, kind: 'snooze', wait: undefined, delay: MIN_SNOOZE }];
      this.#listener.onSuspended(true);
    }
  }

  #unwind(calls: Call[]): void {
    this.#listener.onSuspended(true);
    this.#host.branches.unwind();
    this.queue.unwind(calls, new JobSuspension());
  }

  /** A step that has failed during a wait, or after the handler's end, would otherwise not be retried. */
  #failIfUnhandled(): void {
    const canRetry = ({ failure }: Call) => !failure?.stored || !this.names.isPermanent(failure.stored);
    const call = this.queue.rejected.find(
      (each) => each.kind === 'step' && canRetry(each) && each.rejection?.isLate && isUnhandled(each),
    );
    if (call) {
      this.fail(call.rejection?.error);
    }
  }

  /** Abandons the waits that have lost a race. One that the handler has never awaited still suspends it. */
  #end(): void {
    const { queue } = this;
    if (queue.isBusy) {
      return;
    }
    const { blocked } = queue;
    const hasReturned = !this.#endings.some(({ hasThrown }) => hasThrown);
    if (blocked.length === 0) {
      queue.isEnding = false;
      if (this.#suspension) {
        this.#host.branches.unwind();
      }
      this.#endings.splice(0).forEach(({ resume }) => resume());
    } else if (hasReturned && blocked.some(({ promise }) => !promise.isObserved)) {
      this.#suspend(blocked);
    } else {
      const dropped = blocked.find(({ promise }) => promise.isObserved && !promise.isCombined);
      if (hasReturned && dropped) {
        this.#listener.onDropped(dropped);
      }
      this.#unwind(blocked);
    }
  }

  /**
   * Waits for the running steps after a handler or a middleware has ended, because their work must not overlap with the
   * next lease. Rejects if the attempt has failed.
   */
  async settle(isHandler: boolean, thrown?: { error: unknown }): Promise<void> {
    this.#host.branches.onHandlerEnd();
    // `Promise.any` combines a suspension with the errors of the other branches.
    const source = thrown && !isSuspension(thrown.error) ? this.#sourceOf(thrown.error) : undefined;
    const own = this.#failure || (this.#suspension && (!source || source.failure?.stored)) ? undefined : thrown;
    if (this.#suspension && isHandler && !own && !isSuspension(thrown?.error)) {
      this.pacer.onLateCall('', 1, 'its end');
    }
    // A branch that has only just begun, as with `forEach`, can't have lost a race.
    const isDetached = ({ turn, promise }: Call) =>
      turn === this.queue.turns && promise.isObserved && !promise.isCombined;
    if (!thrown && [...this.queue.pending].some(isDetached)) {
      this.queue.detachedAt = this.queue.settled;
    } else {
      this.queue.isEnding = true;
    }
    this.queue.schedule();
    await new Promise<void>((resume) => this.#endings.push({ hasThrown: thrown !== undefined, resume }));
    if (own) {
      this.#failure = this.#suspension = undefined;
    } else {
      this.#failIfUnhandled();
    }
    this.#listener.onSuspended(this.suspension !== undefined);
    if (own) {
      // Middleware can catch the error, and run the handler again.
      this.queue.rejected.length = 0;
      throw source ? this.#uncaught(source, own.error) : own.error;
    }
    this.throwIfFailed();
    if (thrown && !isSuspension(thrown.error)) {
      this.#host.onError(thrown.error);
    }
  }

  /** Returns whether an error comes from the handler's code, and not from a call or from the worker. */
  isOwn(error: unknown): boolean {
    return !this.#failure && !this.#suspension && !this.#sourceOf(error);
  }

  #sourceOf(error: unknown): Call | undefined {
    const chain = chainOf(error);
    return this.queue.rejected.findLast(({ rejection }) => chain.includes(rejection?.error));
  }

  /** Makes the error of a call final if a retry would only get it again. */
  #uncaught({ name, kind, failure }: Call, cause: unknown): unknown {
    if (failure?.stored && this.names.isPermanent(failure.stored)) {
      const message = `the step "${name}" failed before a wait, so only a restart runs it again: ${summaryOf(cause)}`;
      return new JobFailure(message, { final: true, cause });
    }
    const isChildError = kind === 'children' && cause instanceof JobFailedError;
    return isChildError ? new JobFailure(`the call "${name}" failed: ${cause.message}`, { final: true, cause }) : cause;
  }

  /** Refuses all further calls, once the handler and its middleware have ended. */
  close(): void {
    this.#isClosed = true;
    this.pacer.onActivity();
    forgetErrors(this.#recreated);
    if (!this.#suspension && !this.#failure) {
      this.queue.rejected.filter(isUnhandled).forEach(({ rejection }) => this.#host.onError(rejection?.error));
    }
  }

  checkName(subject: string, name: string): void {
    if (typeof name !== 'string' || name.length === 0 || name.length > MAX_NAME_LENGTH || name.includes('\0')) {
      throw this.reject(
        `the ${subject} is ${inspect(name).slice(0, 200)}; expected a string of 1 to ${MAX_NAME_LENGTH} characters ` +
          'other than NUL',
      );
    }
  }

  /** Fails the attempt if the server is too old. A retry can succeed after the upgrade. */
  requireOrdered(subject: string): void {
    if (!this.journal.isOrdered) {
      throw this.reject(`${subject} needs release 1.3 on all nodes of the cluster`, false);
    }
  }

  throwIfFailed(): void {
    if (this.#failure) {
      throw this.#failure.error;
    }
  }

  /** Fails the execution, even if the handler catches the returned error. */
  reject(message: string, final = true): unknown {
    const error = new JobFailure(message, { final });
    this.#host.onError(error);
    return this.fail(error);
  }

  fail(error: unknown): unknown {
    this.#failure ??= { error };
    this.queue.schedule();
    return guard(error);
  }
}

export function isSuspension(error: unknown): boolean {
  return chainOf(error).some((each) => each instanceof JobSuspension);
}
