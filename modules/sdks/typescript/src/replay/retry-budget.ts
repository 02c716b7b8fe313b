import type * as Api from '../api/schemas.js';
import { chainOf } from '../errors/error-text.js';
import { JobFailure, type LeasedJob } from '../tasks/leased-job.js';
import type { HandlerState } from './handler-state.js';
import type { Call } from './pending-call.js';

type Origin = { lease: Api.GrantedLease; handler: HandlerState };

/** Maintains `job.isLastAttempt`, and makes a failure final if the handler may have acted on it. */
export class RetryBudget {
  readonly #failures: { call: Call; error: unknown; at: number; wasLast: boolean }[] = [];
  readonly #finalErrors = new Set<unknown>();
  #isLast: boolean;
  /** The step whose failure in a last attempt the handler is still handling. */
  #lastFailedStep: string | undefined;
  #hasRunFailedStep = false;
  /** Counts events, so that the following ones can be compared. */
  #clock = 0;
  #startedAt = 0;
  #succeededAt = 0;
  #readTrueAt = 0;
  #readFalseAt = 0;

  constructor(
    private readonly origin: Origin,
    private readonly job: LeasedJob,
  ) {
    this.#isLast = job.isLastAttempt;
    if (this.#isLast) {
      this.#watch();
    }
  }

  #watch(): void {
    Object.defineProperty(this.job, 'isLastAttempt', { get: () => this.#read() });
  }

  #read(): boolean {
    const isLast = this.#isLast || this.#lastFailedStep !== undefined;
    this.#readTrueAt = isLast ? ++this.#clock : this.#readTrueAt;
    this.#readFalseAt = isLast ? this.#readFalseAt : ++this.#clock;
    return isLast;
  }

  get hasFailure(): boolean {
    return this.#failures.length > 0;
  }

  get hasStartedStep(): boolean {
    return this.#startedAt > 0;
  }

  /** After a reset, only a job that allows a single attempt is still in its last. */
  onReset(): void {
    const { failures, attempt } = this.origin.lease;
    this.#isLast &&= (failures ?? attempt - 1) === 0;
  }

  onStart(step: string): void {
    this.#startedAt = ++this.#clock;
    this.#hasRunFailedStep ||= this.isFailedStep(step);
  }

  onDelivery(call: Call): void {
    if (call.failure && call.kind === 'step') {
      this.onFailure(call, call.failure.error);
    } else {
      this.#succeededAt = ++this.#clock;
      this.#lastFailedStep = call.name === this.#lastFailedStep ? undefined : this.#lastFailedStep;
    }
  }

  onFailure(call: Call, error: unknown): void {
    const stored = call.failure?.stored;
    const wasLast = stored ? Object(stored.result).last === true : this.#isLast;
    this.#failures.push({ call, error, wasLast, at: ++this.#clock });
    this.#lastFailedStep = wasLast ? call.name : undefined;
    this.#watch();
  }

  /** Returns whether a step has failed in a last attempt. */
  wasLast(call: Call | undefined): boolean {
    return this.#failures.some((each) => each.call === call && each.wasLast);
  }

  /** Returns whether this step's failure has caused a retry. The server stores its name on one line. */
  isFailedStep(name: string): boolean {
    return this.origin.lease.failed_step === name.toWellFormed().replaceAll('\n', ' ');
  }

  /** Returns the step that threw an error or its cause, or that failed just before the handler threw its own. */
  sourceOf(error: unknown): Call | undefined {
    const [chain, last] = [chainOf(error), this.#failures.at(-1)];
    const source = this.#failures.findLast((each) => chain.includes(each.error));
    return (source ?? (last && !last.call.failure?.stored && last.at > this.#succeededAt ? last : undefined))?.call;
  }

  isFinal(error: unknown): boolean {
    const { final, rateLimited } = error instanceof JobFailure ? error.options : {};
    const source = this.sourceOf(error);
    const failedAt = this.#failures.find(({ call }) => call === source)?.at ?? 0;
    // A pass that replays the handling of a last failure starts no step.
    const isReplayed = !source && this.#lastFailedStep !== undefined;
    const hasActed =
      this.#readTrueAt > this.#readFalseAt && (isReplayed || this.#startedAt > Math.max(this.#readTrueAt, failedAt));
    // A rate limit and a shutdown use up no attempt.
    const isCounted = !rateLimited && !this.job.signal.aborted;
    if (isCounted && (hasActed || (failedAt > 0 && this.#readTrueAt > failedAt))) {
      this.#finalErrors.add(error);
    }
    return final === true || this.#finalErrors.has(error);
  }

  /** Names the innermost step that has failed. */
  failureFields(error: unknown): Partial<Api.LeaseReport> {
    let source = this.sourceOf(error);
    for (const { call, error: inner } of this.#failures.toReversed()) {
      source = source && call.outer === source.name && chainOf(source.failure?.error).includes(inner) ? call : source;
    }
    return { step: source?.name, ...(this.isFinal(error) && { final: true }) };
  }

  onCompletion(): void {
    const { lease, handler } = this.origin;
    if (lease.failed_step !== undefined && !this.#hasRunFailedStep) {
      handler.warn(
        `completed the job "${this.job.id}" without running the step "${lease.failed_step}", which failed an earlier ` +
          "attempt, so work may be missing; if a loop repeats that name, add each item's ID to it",
      );
    }
  }
}
