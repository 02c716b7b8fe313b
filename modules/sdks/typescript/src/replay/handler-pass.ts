import { chainOf, summaryOf } from '../errors/error-text.js';
import { JobFailedError } from '../errors/outcome-errors.js';
import { JobFailure } from '../tasks/leased-job.js';
import { JobSuspension } from '../tasks/resumable.js';
import { Branches } from './inference/branches.js';
import { IdleTimer } from './inference/idle-timer.js';
import { MissingCalls } from './inference/missing-calls.js';
import { Pacer } from './inference/pacer.js';
import { RaceGuard } from './inference/race-guard.js';
import { ResultOrder } from './inference/result-order.js';
import { Suspender } from './inference/suspender.js';
import { idOf } from './marks.js';
import { type PassListener, PassState } from './pass-state.js';
import { Call, describe, isBlocked, isUnhandled, type NameState } from './pending-call.js';
import type { StepHost } from './step-host.js';
import { keyOf } from './step-journal.js';
import { advance, StepNames } from './step-names.js';
import { comesFromStep, enclosingStep, stopTracking } from './step-work.js';
import { forgetErrors, recreatedError } from './stored-errors.js';
import { MAX_STEPS } from './worker-notes.js';

/**
 * One pass of a handler through its steps. A wait stays pending while anything else can make progress. Once the handler is
 * blocked, all waits are rejected with a `JobSuspension`, which runs its `finally` blocks.
 */
export class HandlerPass extends PassState {
  readonly names = new StepNames(this.journal);
  readonly idle: IdleTimer = new IdleTimer(this);
  readonly order: ResultOrder = new ResultOrder(this);
  readonly missing: MissingCalls = new MissingCalls(this);
  readonly races: RaceGuard = new RaceGuard(this);
  readonly suspender: Suspender = new Suspender(this);
  hasStepAfterFailure = false;
  /** Set while the handler's error is being recorded. A step that began then would outlast the lease. */
  isThrowing = false;
  readonly #pacer: Pacer = new Pacer(this);
  readonly #keys = new Set(this.journal.entries.keys());
  readonly #recreated: unknown[] = [];
  /** The handlers and middleware that have ended, and wait for the running steps. */
  readonly #endings: { hasThrown: boolean; resume(): void }[] = [];
  #isClosed = false;

  constructor(host: StepHost, listener: PassListener) {
    super(host, listener);
    host.branches.listener = {
      isInsideStep: () => enclosingStep(this) !== undefined,
      onRaceEnd: (end) => this.races.onRaceEnd(end),
      onChange: (last) => (last && this.suspension ? this.suspender.onBranchEnd(last) : this.queue.schedule()),
    };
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
    const cause = outer === undefined ? this.host.branches.onCall() : undefined;
    const call = new Call(kind, name, state, read, outer, cause, this.order.received, this.queue);
    if (comesFromStep(this)) {
      this.marks.add('nested', idOf(call));
    }
    this.idle.onCall();
    this.order.claim(call);
    this.missing.onCall(call);
    const stored = this.journal.find(name, state.use);
    state.pending = kind === 'snooze' ? undefined : call;
    this.queue.pending.add(call);
    this.queue.schedule();
    this.hasStepAfterFailure ||= kind === 'step' && this.queue.rejected.length > 0;
    if (stored?.kind === 'failure') {
      const { rank, error } = this.names.replay(state, stored);
      call.failure = { rank, error: recreatedError(error), stored };
      this.#recreated.push(call.failure.error);
      this.listener.onReplay(call);
    } else if (stored?.done) {
      for (const inner of this.journal.notes.inside(name)) {
        this.names.next(inner, false).outer = name;
      }
    }
    const run = () => this.queue.track(this.#start(call, start));
    this.races.admit(call, () => stored?.done || Branches.run(undefined, run));
    return call.promise.promise;
  }

  async #start(call: Call, start: (call: Call) => unknown): Promise<void> {
    call.isRunning = true;
    this.order.onStart(call);
    try {
      await start(call);
    } catch (error) {
      this.queue.fail(call, error);
    }
    call.isRunning = false;
    this.idle.reset();
  }

  #requireActive(call: Pick<Call, 'kind' | 'name'>): void {
    if (call.kind !== 'step') {
      this.requireOutsideStep(describe(call));
    }
    this.throwIfFailed();
    if (this.suspended) {
      this.suspender.onLateCall({ name: call.name, use: this.names.next(call.name, false).use }, describe(call));
      this.host.branches.unwind();
    }
    // A running step can finish its nested steps.
    if (this.suspended || this.isThrowing || (this.queue.isEnding && enclosingStep(this) === undefined)) {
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
        `the name "${name}" is used twice, but an event has one value; use a new name such as "${name}-2" for ` +
          'another value, or waitForAny to race or await the same event again',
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
    const stored = this.journal.find(name, state.use);
    if (stored?.kind === 'event' && kind === 'step') {
      throw this.reject(`the step "${name}" has the name of the event "${name}"; rename the step, and redeliver`);
    }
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

  protected turn(): void {
    const { queue } = this;
    for (const { anyWait } of this.failure || this.suspended ? [] : queue.pending) {
      anyWait?.check();
    }
    const next = this.failure ? undefined : this.#pacer.next();
    const isRefused = (call: Call) => !call.isRunning && (this.failure || this.mustRepeat || call.isHeld);
    const refused = this.isOver ? [...queue.pending].filter(isRefused) : [];
    if (next === 'withheld') {
      this.listener.onWaiting(queue.blocked);
    } else if (next) {
      this.order.onDelivery(next);
      this.host.budget.onDelivery(next);
      this.idle.reset();
      this.host.branches.onResult(next);
      queue.deliver(next);
    } else if (refused.length > 0) {
      this.failure ? queue.unwind(refused, this.failure.error) : this.#unwind(refused);
    } else if (queue.isEnding || this.#haveBranchesEnded()) {
      queue.isEnding = true;
      queue.detachedAt = undefined;
      this.#end();
    } else if (!queue.isBusy && !this.failure && this.suspender.maySuspend()) {
      this.#suspend(queue.blocked);
    } else {
      this.listener.onWaiting(queue.blocked);
    }
  }

  #haveBranchesEnded(): boolean {
    const { detachedAt, pending } = this.queue;
    const isNeeded = (call: Call) => !isBlocked(call) || (call.promise.isObserved && !call.promise.hasLost);
    return detachedAt !== undefined && ![...pending].some((call) => call.madeAt >= detachedAt && isNeeded(call));
  }

  #suspend(calls: Call[]): void {
    this.#failIfUnhandled();
    if (this.failure) {
      this.queue.schedule();
    } else {
      this.order.updateMarks();
      calls.forEach((call) => Object.assign(call, { hasLost: call.promise.hasLost }));
      this.suspended = calls;
      this.#unwind(calls);
    }
  }

  /** Suspends the handler now, for another pass that begins at once. */
  repeat(winner?: Call): void {
    this.suspender.onRepeat(winner);
    this.mustRepeat = true;
    this.suspended = [];
    this.#unwind([]);
  }

  #unwind(calls: Call[]): void {
    this.listener.onSuspended(true);
    this.host.branches.unwind();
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
      if (this.suspended) {
        this.host.branches.unwind();
      }
      this.#endings.splice(0).forEach(({ resume }) => resume());
    } else if (hasReturned && blocked.some(({ promise }) => !promise.isObserved)) {
      this.#suspend(blocked);
    } else {
      const dropped = blocked.find(({ promise }) => promise.isObserved && !promise.isCombined);
      if (hasReturned && dropped && !this.host.branches.hasLoser) {
        this.warn(
          'dropped',
          `returned while one of its branches was waiting in ${describe(dropped)}, so that branch is dropped; ` +
            'unless it has lost a race, await it, for example with Promise.all',
        );
      }
      this.#unwind(blocked);
    }
  }

  /**
   * Waits for the running steps after a handler or a middleware has ended, because their work must not overlap with the
   * next lease. Rejects if the attempt has failed.
   */
  async settle(isHandler: boolean, thrown?: { error: unknown }): Promise<void> {
    this.host.branches.onHandlerEnd();
    if (!thrown || (thrown.error instanceof JobFailure && thrown.error.options.final)) {
      this.races.verify('its end');
    }
    // `Promise.any` combines a suspension with the errors of the other branches.
    const source = thrown && !isSuspension(thrown.error) ? this.#sourceOf(thrown.error) : undefined;
    const own = this.failure || (this.suspended && (!source || source.failure?.stored)) ? undefined : thrown;
    if (this.suspended && isHandler && !own) {
      this.suspender.onProgress(isSuspension(thrown?.error) ? undefined : 'its end');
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
      this.failure = this.suspended = undefined;
    } else {
      this.#failIfUnhandled();
    }
    this.listener.onSuspended(this.suspension !== undefined);
    if (own) {
      // Middleware can catch the error, and run the handler again.
      this.queue.rejected.length = 0;
      throw source ? this.#uncaught(source, own.error) : own.error;
    }
    this.throwIfFailed();
    if (thrown && !isSuspension(thrown.error)) {
      this.host.onError(thrown.error);
    }
  }

  /** Returns whether an error comes from the handler's code, and not from a call or from the worker. */
  isOwn(error: unknown): boolean {
    return !this.failure && !this.suspended && !this.#sourceOf(error);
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
    this.idle.stop();
    stopTracking(this);
    forgetErrors(this.#recreated);
    if (!this.suspended && !this.failure) {
      this.queue.rejected.filter(isUnhandled).forEach(({ rejection }) => this.host.onError(rejection?.error));
    }
  }
}

export function isSuspension(error: unknown): boolean {
  return chainOf(error).some((each) => each instanceof JobSuspension);
}
