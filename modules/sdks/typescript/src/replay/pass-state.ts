import { inspect } from 'node:util';
import { JobFailure } from '../tasks/leased-job.js';
import { CallQueue } from './call-queue.js';
import { Marks } from './marks.js';
import type { Call } from './pending-call.js';
import { guard } from './rejection-guard.js';
import type { StepHost } from './step-host.js';
import { StepJournal } from './step-journal.js';
import { enclosingStep } from './step-work.js';

const MAX_NAME_LENGTH = 128;

export interface PassListener {
  /** The suspended handler could have continued, so another pass must begin at once. */
  onLate(): void;
  /** Stores the new marks. */
  flush(): Promise<unknown>;
  /** The pass stays open while these calls are blocked, so the server must begin their waits and report their ends. */
  onWaiting(calls: Call[]): void;
  /** Sets `job.suspended`. */
  onSuspended(isSuspended: boolean): void;
  /** A call will throw a stored failure. */
  onReplay(call: Call): void;
}

/**
 * A handler can catch anything, so a suspension or a misuse is recorded here before it is thrown. From then on, no step
 * starts, and the record decides the outcome.
 */
export abstract class PassState {
  readonly journal: StepJournal;
  readonly queue: CallQueue;
  readonly marks: Marks;
  /** Whether the handler may have taken another path, so that it gets no further result. */
  mustRepeat = false;
  protected suspended: Call[] | undefined;
  protected failure: { error: unknown } | undefined;

  constructor(
    readonly host: StepHost,
    readonly listener: PassListener,
  ) {
    this.journal = new StepJournal(host.lease);
    this.queue = new CallQueue(this.journal, () => this.turn());
    this.marks = new Marks(host.lease);
  }

  protected abstract turn(): void;

  /** The calls that were blocked when the handler was suspended. */
  get suspension(): Call[] | undefined {
    return this.failure ? undefined : this.suspended;
  }

  /** Whether no further call can start. */
  get isOver(): boolean {
    return Boolean(this.failure || this.suspended || this.queue.isEnding);
  }

  /** The number of branches that no call blocks. It is negative if some weren't counted. */
  get working(): number {
    let { count } = this.host.branches;
    for (const { outer, promise } of this.queue.pending) {
      count -= outer === undefined ? promise.waiters : 0;
    }
    return count;
  }

  /** @param suffix is added to the name of a sleep that belongs to the call */
  checkName(subject: string, name: string, suffix = ''): void {
    const maxLength = MAX_NAME_LENGTH - suffix.length;
    if (typeof name !== 'string' || name.length === 0 || name.length > maxLength || name.includes('\0')) {
      throw this.reject(
        `the ${subject} is ${inspect(name).slice(0, 200)}; expected a string of 1 to ${maxLength} characters ` +
          'other than NUL',
      );
    }
  }

  /** Fails the execution if the work of a step has made a call that can wait. */
  requireOutsideStep(call: string): void {
    const step = enclosingStep(this);
    if (step !== undefined) {
      throw this.reject(`${call} was called inside the step "${step}", whose work would run again; wait between steps`);
    }
  }

  throwIfFailed(): void {
    if (this.failure) {
      throw this.failure.error;
    }
  }

  /** Fails the execution, even if the handler catches the returned error. */
  reject(message: string, final = true): unknown {
    const error = new JobFailure(message, { final });
    this.host.onError(error);
    return this.fail(error);
  }

  fail(error: unknown): unknown {
    this.failure ??= { error };
    this.queue.schedule();
    return guard(error);
  }

  /** Writes to the attempt's log, and once per handler to the worker's. */
  warn(topic: string, predicate: string): void {
    this.host.job.log(`The handler ${predicate}`);
    this.host.handler.warnOnce(topic, predicate);
  }
}
