import type * as Api from '../api/schemas.js';
import { summaryOf } from '../errors/error-text.js';
import { messageOf } from '../errors/errors.js';
import { decode, encode } from '../json/json.js';
import { StepFailedError } from '../tasks/leased-job.js';
import type { ChildGroup, ChildrenOptions, StepContext } from '../tasks/resumable.js';
import { isUnread, setSuspended, watchSuspended } from '../tasks/suspended-flag.js';
import type { UntypedTask } from '../tasks/task.js';
import { CaughtFailures } from './caught-failures.js';
import { type ChildJobs, childGroup, encodedChildren } from './child-groups.js';
import { EventWaits } from './event-waits.js';
import { HandlerPass, isSuspension } from './handler-pass.js';
import { sha256 } from './marks.js';
import { OpenWaits } from './open-waits.js';
import type { Call } from './pending-call.js';
import type { StepHost } from './step-host.js';
import { type Entry, keyOf } from './step-journal.js';
import { LARGE_VALUE_ADVICE, StepRequests } from './step-requests.js';
import { enclosingStep, insideStep } from './step-work.js';
import { withParsedResults } from './task-children.js';
import { TriedSteps } from './tried-steps.js';
import { canReplace, recordBehind, recordOf, withPlaceholder } from './unstored-value.js';
import { clampedDuration, MIN_WAIT_MS, sleepEnd } from './wait-durations.js';
import { MAX_NOTES, MAX_STEPS, NESTED_NOTE } from './worker-notes.js';

const MAX_VALUE_BYTES = 256 << 10;
const MIN_QUOTA_SNOOZE_MS = 30_000;
/** Each pass sends the group again, so a large one snoozes longer in a full namespace. */
const SNOOZE_MS_PER_CHILD = 10;

/** Runs the steps and waits of one lease. It is created when the handler first uses one. */
export class LeaseSteps {
  readonly pass: HandlerPass;
  readonly events: EventWaits;
  readonly tries: TriedSteps;
  readonly #requests: StepRequests;
  readonly #waits: OpenWaits;
  readonly #caught: CaughtFailures;
  /** The names of the steps that have succeeded inside each step, at any depth. */
  readonly #inside = new Map<string, string[]>();
  #isReported = false;
  #isSuspensionHidden = false;

  constructor(private readonly host: StepHost) {
    const { lease } = host;
    this.pass = new HandlerPass(host, {
      onWaiting: (calls) => this.#waits.watch(calls),
      onSuspended: (suspended) => this.#onSuspended(suspended),
      onLate: () => this.#isReported && host.wake(this.#waits.suspension(this.pass.suspension ?? [])),
      flush: () => this.#requests.flush(),
      onReplay: (call) => this.#caught.onReplay(call),
    });
    this.#requests = new StepRequests(this.pass);
    this.#waits = new OpenWaits(this.pass, this.#requests);
    this.#caught = new CaughtFailures(this.pass, this.#requests);
    this.events = new EventWaits(this.pass, this.#requests, this.#caught);
    this.tries = new TriedSteps(this.pass);
    if (lease.at_most_once) {
      this.pass.reject(
        "a job with delivery at_most_once can't use steps or waits, because resuming runs its handler again",
      );
    }
  }

  #onSuspended(isSuspended: boolean): void {
    const { job, handler, branches } = this.host;
    const combinators = isSuspended && this.pass.queue.blocked.length > 0 ? branches.waiting : [];
    const inspect = (value: unknown) => {
      this.#isSuspensionHidden ||=
        Array.isArray(value) && value.some((each) => !recordBehind(each) && isSuspension(each?.reason));
    };
    if (combinators.length > 0) {
      combinators.forEach(
        ({ promise }) =>
          void Promise.resolve(promise)
            .then(inspect)
            .catch(() => {}),
      );
      watchSuspended(job);
      return;
    }
    if (isUnread(job) && this.#isSuspensionHidden) {
      handler.warnOnce(
        'settled',
        'continues after Promise.allSettled, which reports pending waits as rejected when the execution is ' +
          'suspended; follow it with "if (job.suspended) return"',
      );
    }
    setSuspended(job, isSuspended);
  }

  step(name: string, work: (step: StepContext) => unknown): Promise<unknown> {
    this.tries.checkNesting(name);
    const start = (call: Call) => this.#run(call, work);
    const outer = enclosingStep(this.pass);
    return this.pass.call('step', name, start, (entry) => {
      if (outer !== undefined) {
        const names = [...(this.#inside.get(outer) ?? []), name, ...this.pass.journal.notes.inside(name)];
        this.#inside.set(outer, names);
      }
      const value = withPlaceholder(entry.result ?? null, (reason) => this.#refuseUse(name, reason));
      return this.tries.read(name, value);
    });
  }

  /** A handler that only returns the placeholder completes, as with any result that isn't JSON. */
  #refuseUse(step: string, reason: string): unknown {
    const message = `the value of the step "${step}" was not stored: ${reason}`;
    return this.pass.isOver
      ? new TypeError(message)
      : this.pass.reject(
          `${message}. Return only the part that you need, and rename the step or redeliver with restart`,
        );
  }

  /** Stores what has led to a call before it has an effect: a caught failure, or the outcome of a race. */
  #storeDecisions(call: Call): Promise<unknown> | undefined {
    const storing = this.#caught.storeBefore(call);
    return this.pass.order.mustFlush(call) ? Promise.resolve(storing).then(() => this.#requests.flush()) : storing;
  }

  async #run(call: Call, work: (step: StepContext) => unknown): Promise<void> {
    const { job, lease } = this.host;
    const { name, state } = call;
    const storing = this.#storeDecisions(call);
    if (storing) {
      await storing;
      this.pass.throwIfFailed();
    }
    if (job.signal.aborted) {
      throw this.pass.fail(job.signal.reason);
    }
    const identity = `${lease.execution_id}\n${lease.restarts ?? 0}\n${keyOf(name, state.successes + 1)}`;
    const idempotencyKey = sha256(identity).slice(0, 32);
    this.host.budget.onStart(name);
    try {
      const value = this.#checked(name, await insideStep(this.pass, name, () => work({ idempotencyKey })));
      if (this.host.budget.hasFailure || this.#inside.size > 0) {
        await this.#caught.storeTries(call);
        await this.#storeNesting(name);
      }
      await this.#requests.store(name, call.use, value);
    } catch (error) {
      if (!isSuspension(error)) {
        job.log(`The step "${name}" failed: ${summaryOf(error)}`);
        if (job.signal.aborted) {
          // The step was interrupted, so the handler must not continue as if it had failed.
          this.host.budget.onFailure(call, error);
          this.pass.fail(error);
        }
      }
      throw error;
    }
  }

  /** Later passes skip the steps inside a stored step, and would mistake another use of their names for the first. */
  async #storeNesting(step: string): Promise<void> {
    const { journal, size } = this.pass;
    const inside = [...new Set(this.#inside.get(step))];
    if (inside.length > 0 && journal.notes.hasRoomForNesting && size < MAX_STEPS - MAX_NOTES) {
      await this.#requests.store(NESTED_NOTE, journal.notes.nextUse(NESTED_NOTE), { step, inside });
    }
  }

  /** Returns a copy, or a record in its place. Other failures are permanent, because each retry would repeat the work. */
  #checked(name: string, value: unknown): unknown {
    let json: string;
    try {
      json = encode(recordBehind(value) ?? value, true);
    } catch (error) {
      if (canReplace(value)) {
        return recordOf(messageOf(error));
      }
      throw this.pass.reject(`the value of the step "${name}" can't be stored: ${messageOf(error)}`);
    }
    const bytes = Buffer.byteLength(json);
    if (bytes > MAX_VALUE_BYTES) {
      throw this.pass.reject(
        `the value of the step "${name}" has ${bytes} bytes as JSON; the limit is ${MAX_VALUE_BYTES}. ${LARGE_VALUE_ADVICE}`,
      );
    }
    return decode(json);
  }

  sleep(name: string, duration: string | number | Date): Promise<unknown> {
    const start = async (call: Call) => {
      const wait = { name, ...sleepEnd(duration, 0) };
      await this.#caught.storeBefore(call);
      call.wait = wait;
    };
    return this.pass.call('sleep', name, start, () => {});
  }

  snooze(delay: string | number): Promise<unknown> {
    const start = (call: Call) => Object.assign(call, { delay: clampedDuration(delay, MIN_WAIT_MS) });
    return this.pass.call('snooze', '', start, () => {});
  }

  /** @param convert replaces the group as the value of the call */
  children(
    name: string,
    jobs: ChildJobs,
    { timeout }: ChildrenOptions = {},
    task?: UntypedTask,
    convert: (group: ChildGroup) => unknown = (group) => group,
  ): Promise<unknown> {
    const start = async (call: Call) => {
      if (!this.pass.journal.find(name, call.use)?.sealed) {
        const children = await encodedChildren(this.pass, name, jobs, this.host.queue);
        await this.#storeDecisions(call);
        if (!(await this.#requests.addChildren(name, call.use, children))) {
          // The children that exist may need this worker's slot.
          call.delay = `${Math.max(MIN_QUOTA_SNOOZE_MS, children.length * SNOOZE_MS_PER_CHILD)}ms`;
          return;
        }
      }
      call.wait = { children: name, timeout: timeout == null ? undefined : clampedDuration(timeout, MIN_WAIT_MS) };
    };
    return this.pass.call('children', name, start, (entry) => convert(this.#group(entry, task)));
  }

  #group(entry: Entry, task: UntypedTask | undefined): ChildGroup {
    const readPage = async (cursor?: string) => {
      const page = await this.#requests.children(entry.name, entry.use ?? 1, cursor);
      return task ? withParsedResults(task, page) : page;
    };
    return childGroup(entry, (cursor) => this.pass.queue.reading(readPage(cursor)));
  }

  /** Returns the fields of the report if the handler was suspended, after storing the failures that it has caught. */
  async suspension(): Promise<Partial<Api.LeaseReport> | undefined> {
    const calls = this.pass.suspension;
    if (!calls || (calls.length > 0 && this.pass.suspender.wasComplete)) {
      this.pass.missing.warnOfDetour();
    }
    if (!calls) {
      await this.#caught.onCompletion();
      return undefined;
    }
    await this.pass.suspender.beforeReport();
    await this.#caught.onSuspension(calls);
    this.#isReported = true;
    return this.#waits.suspension(calls);
  }

  /** Ends a handler or a middleware. Rejects if the attempt has failed. */
  async settle(isHandler: boolean, thrown?: { error: unknown }): Promise<void> {
    const isOwn = isHandler && thrown !== undefined && this.pass.isOwn(thrown.error);
    try {
      await this.pass.settle(isHandler, thrown);
      if (isHandler && !this.pass.suspension) {
        this.tries.throwIfUnhandled();
      }
    } catch (error) {
      if (isHandler && error instanceof StepFailedError) {
        this.host.job.log(`The tries of the step "${error.step}" are stored, so only a restart runs it again`);
      }
      if (isHandler && this.pass.hasStepAfterFailure && this.host.budget.isFinal(error)) {
        this.host.job.log(
          'Steps have run after a caught failure. If they undid work, redeliver with restart, because any other ' +
            'redelivery skips the work that they undid',
        );
      }
      if (isHandler && this.host.budget.isFinal(error)) {
        this.pass.missing.warnOfDetour();
      }
      // If the note isn't stored, the next attempt gets here again.
      if (!this.host.job.signal.aborted) {
        this.pass.isThrowing = true;
        await this.#caught.onThrow(error, isOwn).catch(this.host.onError);
        this.pass.isThrowing = false;
      }
      throw error;
    }
  }

  /** Whether a failed pass is repeated at once, because it has only replayed the failure of an earlier attempt. */
  get needsAnotherPass(): boolean {
    return this.#caught.needsAnotherPass;
  }

  close(): void {
    this.#waits.close();
    this.pass.close();
  }
}
