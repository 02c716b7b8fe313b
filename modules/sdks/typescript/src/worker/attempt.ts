import { performance } from 'node:perf_hooks';
import { clearTimeout, setTimeout } from 'node:timers';
import { format } from 'node:util';
import { messageOf } from '../errors/errors.js';
import { startTimer } from '../http/timing.js';
import { pause } from '../http/transport.js';
import { decode, encode } from '../json/json.js';
import { shortenedResult } from '../json/results.js';
import { Branches } from '../replay/inference/branches.js';
import { PERIOD_MS } from '../replay/inference/idle-timer.js';
import { LeaseSteps } from '../replay/lease-steps.js';
import { type Resumable, resumable } from '../replay/resumable-methods.js';
import { RetryBudget } from '../replay/retry-budget.js';
import type { LeaseOrigin } from '../replay/step-host.js';
import { AttemptLog } from '../reporting/attempt-log.js';
import { failureFields, shortenedMessage } from '../reporting/failure-report.js';
import { isLeaseLost, type LeaseReporter, type Report, type ReportResult } from '../reporting/lease-reporter.js';
import { withSignal } from '../runtime/lazy-signal.js';
import {
  type Handler,
  HandlerAbandonedError,
  JobFailure,
  JobStoppedError,
  type LeasedJob,
  type Middleware,
} from '../tasks/leased-job.js';
import { callAround } from './middleware.js';
import { type DeliveryContext, deliverOutcome } from './outcome-delivery.js';
import { RefusedCalls } from './refused-calls.js';

const PROGRESS_DELAY_MS = 1000;
const MAX_CHECKPOINT_BYTES = 4096;

/** The lease began before it arrived here, so the server can report its timeout slightly early. */
const TRANSIT_MS = 250;
/**
 * How long the failure of a timed-out attempt is held back. The server normally expires the lease first, so that the
 * outcome is `timeout` instead of depending on a race.
 */
const EXPIRY_WAIT_MS = 3000;

/** The error of an attempt that an earlier handler keeps from starting. */
export const STILL_RUNNING = 'not started: an abandoned handler of this job is still running in the worker';

/** The attempts whose handlers haven't ended, in all workers and clients, by cluster and execution. */
const RUNNING = new Map<string, Map<string, Attempt>>();

export type JobFacts = Omit<LeasedJob, 'signal' | 'progress' | 'log' | 'saveCheckpoint' | keyof Resumable>;

export interface AttemptContext extends DeliveryContext {
  heartbeatIntervalMs: number;
  workTimeoutMs: number;
  stopTimeoutMs: number;
  /** Whether the server takes the execution back after a shutdown without counting the attempt. */
  hasShutdownReturns: boolean;
  /** Whether to send logs and stack traces. */
  sendsDetails: boolean;
  middleware: readonly Middleware[];
  origin?: LeaseOrigin;
  onAbandon?(): void;
  /** Is called when the handler has ended, before its outcome is reported. A returned promise delays the report. */
  onEnd?(report: Report): Promise<void> | undefined;
}

/** Runs a handler under its lease: sends heartbeats while it runs, and then reports its outcome. */
export class Attempt {
  #token: string;
  #fence: number;
  readonly #context: AttemptContext;
  readonly #job: LeasedJob;
  readonly #stop = new AbortController();
  /** Rejects the pending requests at the work timeout, even if the handler was first stopped for another reason. */
  #onTimeout: Set<(error: unknown) => void> | undefined;
  #timeoutError: JobStoppedError | undefined;
  readonly #deadline: number;
  readonly #cancelWorkTimer: () => void;
  #stopError: JobStoppedError | undefined;
  #stopTimer: NodeJS.Timeout | undefined;
  #abandonedAt = Infinity;
  #hasEnded = false;
  #status: Pick<Report, 'progress' | 'message'> = {};
  #hasNewStatus = false;
  readonly #log: AttemptLog | undefined;
  #sentLog: string | undefined;
  #timer: NodeJS.Timeout | undefined;
  #isOver = false;
  #isLost = false;
  #steps: LeaseSteps | undefined;
  #branches: Branches | undefined;
  #budget: RetryBudget | undefined;
  #running: Promise<void> | undefined;
  #handlerRuns = 0;
  #refused: RefusedCalls | undefined;
  /** Continues as if the innermost running handler or middleware had thrown. */
  #interrupt: ((error: unknown) => void) | undefined;
  /** The last checkpoint request. Each waits for its predecessor, so that an older one can't overwrite a newer one. */
  #saving: Promise<unknown> = Promise.resolve();
  /** Has been passed to `onError`, and isn't passed again if the handler throws it. */
  #checkpointError: unknown;

  /** Starts the heartbeats and the work timeout. The caller must then call `run` or `release`. */
  constructor(token: string, facts: JobFacts, context: AttemptContext) {
    this.#token = token;
    this.#context = context;
    this.#log = context.sendsDetails ? new AttemptLog() : undefined;
    this.#job = withSignal(
      Object.assign(
        facts,
        resumable({ steps: () => this.#openSteps(), onRefusal: (name, error) => this.#onRefusal(name, error) }),
        {
          progress: (fraction: number, message?: string) => this.#progress(fraction, message),
          log: (...values: unknown[]) => {
            this.#log?.add(format(...values));
            this.#statusChanged();
          },
          saveCheckpoint: (checkpoint: unknown) => this.#observed(this.#save(checkpoint)),
        },
      ),
      this.#stop,
    );
    this.#fence = facts.fence;
    this.#deadline = performance.now() + context.workTimeoutMs;
    this.#cancelWorkTimer = startTimer(context.workTimeoutMs, () => {
      this.stop('lease_lost');
      this.#timeoutError = new JobStoppedError('lease_lost', true);
      this.#onTimeout?.forEach((reject) => reject(this.#timeoutError));
    });
    this.#schedule(context.heartbeatIntervalMs);
    runningIn(context.reporter).set(facts.executionId, this);
  }

  /** Returns the attempt of an execution whose handler is running in this process. */
  static running(reporter: LeaseReporter, executionId: string): Attempt | undefined {
    return runningIn(reporter).get(executionId);
  }

  get job(): LeasedJob {
    return this.#job;
  }

  get isStopped(): boolean {
    return this.#stopError !== undefined;
  }

  get #isOverdue(): boolean {
    return performance.now() >= this.#deadline - TRANSIT_MS;
  }

  /** Is negative unless the handler was abandoned. */
  get abandonedForMs(): number {
    return performance.now() - this.#abandonedAt;
  }

  /** Continues the work under the lease of another call, unless that call is older. */
  adopt(token: string, fence: number): void {
    if (fence >= this.#fence) {
      [this.#token, this.#fence] = [token, fence];
    }
  }

  /** Finds out now whether the lease has ended. */
  requestHeartbeat(): void {
    if (this.#timer) {
      this.#schedule(0);
    }
  }

  /** Asks the handler to stop, and abandons it if it doesn't. */
  stop(reason: JobStoppedError['reason']): void {
    const isLost = reason === 'lease_lost';
    const error = new JobStoppedError(reason, isLost && this.#isOverdue);
    if (!this.#stopError && !this.#hasEnded) {
      this.#stopError = error;
      this.#stopTimer = setTimeout(() => this.#abandon(), this.#context.stopTimeoutMs);
      this.#stop.abort(error);
      if (isLost) {
        this.#context.onError(error, this.#job);
      }
    }
  }

  #abandon(): void {
    const { onAbandon, onError, giveUp } = this.#context;
    const { attempt, executionId } = this.#job;
    this.#abandonedAt = performance.now();
    if (giveUp.aborted) {
      this.endHeartbeats();
    }
    this.#reportHang();
    this.#branches?.close(0);
    onAbandon?.();
    this.#context.events?.emit('abandoned', this.#job);
    const message = `The handler in attempt ${attempt} of ${executionId} ignored its stop signal and was abandoned`;
    onError(new HandlerAbandonedError(message, { cause: this.#stopError }), this.#job);
  }

  /** Sends the log of an abandoned handler once its lease has ended. Any earlier, the report would start a retry. */
  #reportHang(): void {
    if (this.#isLost && this.abandonedForMs >= 0 && !this.#hasEnded && this.#log?.brief()) {
      this.#context.reporter.send(this.#failure(this.#stopError)).catch(() => {});
    }
  }

  /** Lets the lease expire, and no longer keeps the process alive. */
  endHeartbeats(): void {
    this.#isOver = true;
    clearTimeout(this.#timer);
    this.#cancelWorkTimer();
  }

  #end(): void {
    this.#hasEnded = true;
    clearTimeout(this.#stopTimer);
    runningIn(this.#context.reporter).delete(this.#job.executionId);
  }

  /** Gives the lease back without starting the handler. Never rejects. */
  release(): Promise<void> {
    this.#end();
    return this.#report({ token: this.#token, action: 'release' });
  }

  /** Resolves when the outcome has been reported or the attempt has timed out, and never rejects. */
  run(handler: Handler): Promise<void> {
    this.#running = this.#run(handler);
    return this.#running;
  }

  async #run(handler: Handler): Promise<void> {
    this.#context.events?.emit('started', this.#job);
    const { origin } = this.#context;
    // Promise hooks would slow down jobs without steps, so a first pass is normally observed from its first call.
    if (origin?.lease.steps?.length || origin?.lease.marks?.length || origin?.hasTestClock) {
      this.#branches = new Branches(true);
    }
    if (origin?.lease.last_attempt || origin?.lease.failed_step) {
      this.#budget = new RetryBudget(origin, this.#job);
    }
    const [report, value] = await this.#outcome(handler);
    this.#branches?.close(report.action === 'suspend' ? PERIOD_MS : 0);
    this.#end();
    await this.#saving;
    const delay = this.#context.onEnd?.(report);
    if (delay) {
      await delay;
    }
    if (report.action === 'fail' && this.#stopError?.timedOut) {
      const { giveUp } = this.#context;
      this.endHeartbeats();
      void pause(EXPIRY_WAIT_MS, giveUp).then(() => (giveUp.aborted ? undefined : this.#report(report, value)));
    } else {
      await this.#report(report, value);
    }
  }

  #report(report: Report, value?: unknown): Promise<void> {
    this.endHeartbeats();
    return deliverOutcome(this.#context, this.#job, report, value, this.#isOverdue);
  }

  /** Calls the middleware from this index on, and then the handler. */
  async #call(index: number, handler: Handler): Promise<unknown> {
    const middleware = this.#context.middleware[index];
    if (!middleware) {
      this.#handlerRuns++;
      this.#steps?.pass.names.beginHandler(this.#handlerRuns === 1);
    }
    const outer = this.#interrupt;
    try {
      let thrown: { error: unknown } | undefined;
      const value = await new Promise((resolve) => {
        const interrupt = (error: unknown) => {
          thrown ??= { error };
          resolve(undefined);
        };
        this.#interrupt = interrupt;
        const invoke = async () =>
          await (middleware
            ? callAround(middleware, this.#job, () => this.#call(index + 1, handler))
            : handler(this.#job));
        Branches.run(this.#branches, invoke).then(resolve, interrupt);
      });
      if (this.#steps) {
        await this.#steps.settle(!middleware, thrown);
      } else if (thrown) {
        throw thrown.error;
      }
      return value;
    } finally {
      this.#interrupt = outer;
    }
  }

  #onRefusal(name: string, error: unknown): boolean {
    this.#refused ??= new RefusedCalls();
    const isLooping = this.#refused.add(name);
    if (isLooping) {
      this.#context.origin?.handler.warnOnce(
        'loop',
        'keeps calling steps after its pass has ended, so it was left without running its finally blocks; ' +
          'in a loop, rethrow the errors that you do not expect, and all errors while job.suspended is true',
      );
      this.#interrupt?.(error);
    }
    return isLooping;
  }

  #openSteps(): LeaseSteps {
    const { origin, reporter, giveUp, onError } = this.#context;
    if (!origin || (this.#hasEnded && !this.#steps)) {
      throw new JobFailure(
        origin ? 'the handler has already ended' : "a callback can't use steps or waits; use a worker job",
        { final: true },
      );
    }
    this.#branches ??= new Branches(false);
    this.#budget ??= new RetryBudget(origin, this.#job);
    this.#steps ??= new LeaseSteps({
      job: this.#job,
      branches: this.#branches,
      budget: this.#budget,
      deadline: this.#deadline,
      wake: (fields) =>
        void this.#running
          ?.then(() => reporter.deliver({ ...fields, token: this.#token, action: 'suspend' }, giveUp))
          .catch((error: unknown) => isLeaseLost(error) || onError(error, this.#job)),
      deliver: (fields, onRetry) =>
        this.#untilTimeout(this.#beat(fields, (report) => reporter.deliver(report, giveUp, onRetry))),
      onLeaseLost: () => this.stop('lease_lost'),
      onError: (error) => onError(error, this.#job),
      ...origin,
    });
    return this.#steps;
  }

  async #outcome(handler: Handler): Promise<[Report, unknown]> {
    try {
      const value = await this.#call(0, handler).finally(() => this.#steps?.close());
      const suspension = this.#steps && (await this.#steps.suspension());
      if (suspension) {
        return [{ ...suspension, token: this.#token, action: 'suspend', log: this.#log?.brief() }, undefined];
      }
      this.#budget?.onCompletion();
      return [{ token: this.#token, action: 'complete', result: this.#result(value), log: this.#log?.brief() }, value];
    } catch (error) {
      if (this.#steps?.needsAnotherPass) {
        return [{ token: this.#token, action: 'suspend', waits: [], delay: '0s', log: this.#log?.brief() }, undefined];
      }
      const isReported = error !== undefined && error === this.#checkpointError;
      if (!(error instanceof JobFailure) && !this.isStopped && !isReported) {
        this.#context.onError(error, this.#job);
      }
      return [this.#failure(error), error];
    }
  }

  #failure(error: unknown): Report {
    return {
      token: this.#token,
      action: 'fail',
      ...failureFields(error, this.#stopError?.reason === 'shutdown', this.#context.hasShutdownReturns),
      ...(this.#steps && this.#budget?.failureFields(error)),
      // The stack of the stop signal shows only this worker's timer.
      ...this.#log?.details(error === this.#stopError ? undefined : error),
      result: error instanceof JobFailure ? this.#result(error.options.result) : undefined,
    };
  }

  /** Omits a result that isn't JSON. The work is done, so failing the attempt would only repeat it. */
  #result(value: unknown): unknown {
    try {
      return shortenedResult(value);
    } catch (cause) {
      const error = new TypeError(`The result was not stored: ${messageOf(cause)}`, { cause });
      this.#log?.add(error.message);
      this.#context.onError(error, this.#job);
      return undefined;
    }
  }

  #progress(fraction: number, message: string | undefined): void {
    if (!(fraction >= 0 && fraction <= 1)) {
      throw new RangeError(`The progress is ${fraction}; expected a number from 0 to 1`);
    }
    this.#status = {
      progress: fraction,
      message: message === undefined ? this.#status.message : shortenedMessage(message),
    };
    this.#statusChanged();
  }

  #statusChanged(): void {
    // No timer is set while a heartbeat is in flight. That heartbeat schedules the next one.
    if (!this.#hasNewStatus && this.#timer) {
      this.#schedule(Math.min(PROGRESS_DELAY_MS, this.#context.heartbeatIntervalMs));
    }
    this.#hasNewStatus = true;
  }

  /** Handles the failure of a checkpoint, which would end the process if the handler didn't await it. */
  #observed(saved: Promise<void>): Promise<void> {
    saved.catch((error: unknown) => {
      if (!this.isStopped) {
        this.#checkpointError = error;
        this.#context.onError(error, this.#job);
      }
    });
    return saved;
  }

  async #save(checkpoint: unknown): Promise<void> {
    const json = encode(checkpoint, true);
    if (Buffer.byteLength(json) > MAX_CHECKPOINT_BYTES) {
      throw new RangeError(
        `The checkpoint has ${Buffer.byteLength(json)} bytes; expected at most ${MAX_CHECKPOINT_BYTES}`,
      );
    }
    // The copy is needed because the handler can change the value before it is sent.
    const fields = { ...this.#status, checkpoint: decode(json) };
    const { reporter, giveUp } = this.#context;
    const saved = this.#saving.then(() => this.#beat(fields, (report) => reporter.deliver(report, giveUp)));
    this.#saving = saved.catch(() => {});
    await this.#untilTimeout(saved);
  }

  /** During an outage, the handler would otherwise wait for a request beyond its work timeout. */
  #untilTimeout<T>(request: Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      const end =
        <V>(settle: (value: V) => void) =>
        (value: V) =>
          this.#onTimeout?.delete(reject) && settle(value);
      this.#onTimeout = (this.#onTimeout ?? new Set()).add(reject);
      request.then(end(resolve), end(reject));
      if (this.#timeoutError) {
        reject(this.#timeoutError);
      }
    });
  }

  #schedule(delayMs: number): void {
    clearTimeout(this.#timer);
    this.#timer = this.#isOver ? undefined : setTimeout(() => this.#heartbeat(), delayMs);
  }

  async #heartbeat(): Promise<void> {
    const { reporter, heartbeatIntervalMs, onError } = this.#context;
    this.#timer = undefined;
    this.#hasNewStatus = false;
    let isUrgent = false;
    try {
      const log = this.#log?.brief();
      await this.#beat({ ...this.#status, log: log === this.#sentLog ? undefined : log }, (report) =>
        reporter.send(report),
      );
      this.#sentLog = log;
    } catch (error) {
      isUrgent = true;
      if (!this.#isOver) {
        onError(error, this.#job);
      }
    }
    this.#schedule(Math.min(heartbeatIntervalMs, isUrgent || this.#hasNewStatus ? PROGRESS_DELAY_MS : Infinity));
  }

  /** Sends a heartbeat or a step, and stops the handler if the response calls for that. */
  async #beat(fields: Partial<Report>, send: LeaseReporter['send']): Promise<ReportResult> {
    const token = this.#token;
    try {
      const result = await send({ token, action: 'heartbeat', ...fields });
      if (result.stop) {
        this.stop(result.stop);
      }
      return result;
    } catch (error) {
      if (token !== this.#token) {
        return this.#beat(fields, send);
      }
      if (isLeaseLost(error) && !this.#isOver) {
        this.endHeartbeats();
        this.stop('lease_lost');
        this.#isLost = true;
        this.#reportHang();
      }
      throw error;
    }
  }
}

function runningIn({ cluster }: LeaseReporter): Map<string, Attempt> {
  const attempts = RUNNING.get(cluster) ?? new Map<string, Attempt>();
  RUNNING.set(cluster, attempts);
  return attempts;
}
