import { chainOf } from '../errors/error-text.js';
import { JobFailedError } from '../errors/outcome-errors.js';
import { ChildrenFailedError, JobFailure, StepFailedError } from '../tasks/leased-job.js';
import { type Branch, currentBranch } from './branch.js';
import type { PassState } from './pass-state.js';
import type { Entry } from './step-journal.js';
import { FAILED_SUFFIX, MAX_NAME_LENGTH } from './step-names.js';
import type { StepRequests } from './step-requests.js';

/**
 * The final failures that a handler has received. One is stored only when the handler acts on it, and is then permanent.
 * So a redelivery retries a failure that ended the execution, but never delivers an order that was refunded.
 */
export class FinalFailures {
  #unstored: { entry: Entry; branch: Branch | undefined }[] = [];
  /** The errors that plain steps have thrown in this pass. Later passes couldn't show them to the handler. */
  readonly #causes = new Map<unknown, unknown>();
  #storing: Promise<unknown> | undefined;

  constructor(
    private readonly pass: PassState,
    private readonly requests: StepRequests,
  ) {}

  /** Returns the error for the handler. */
  receive(entry: Entry, reason: string, thrown: { error: unknown } | undefined): StepFailedError {
    const { host, journal, queue } = this.pass;
    const error = new StepFailedError(entry.name, reason);
    if (!journal.find(markerOf(entry), entry.use ?? 1)) {
      this.#unstored.push({ entry, branch: currentBranch(this.pass) });
    }
    if (thrown) {
      this.#causes.set(error, thrown.error);
    }
    host.budget.isHandlingFailure = true;
    host.budget.onFailure(entry.name, error);
    queue.onRejection(entry.name, error);
    return error;
  }

  /** Stores the failures of these branches. Returns a promise, which never rejects, while any is being stored. */
  store(isActedOn: (branch: Branch | undefined) => boolean = () => true): Promise<unknown> | undefined {
    const acted = this.#unstored.filter(({ branch }) => isActedOn(branch));
    if (acted.length > 0) {
      this.#unstored = this.#unstored.filter((each) => !acted.includes(each));
      // A failed request has already failed the pass.
      const storing = Promise.allSettled([this.#storing, ...acted.map(({ entry }) => this.storeNow(entry))]).then(
        () => {
          this.#storing = this.#storing === storing ? undefined : this.#storing;
        },
      );
      this.#storing = storing;
      this.pass.queue.track(storing);
    }
    return this.#storing;
  }

  /** The step that follows the failure renews the retry budget, and keeps its name when completion deletes values. */
  async storeNow(entry: Entry): Promise<void> {
    const { pass, requests } = this;
    const { name, use = 1, kind, result } = entry;
    if (!pass.journal.find(name, use)) {
      await requests.store(name, use, result, kind === 'failure');
    }
    await requests.store(markerOf(entry), use, null);
  }

  /** Returns whether a retry would get this error again. */
  isFinal(error: unknown): boolean {
    const isVerdict = (each: unknown) =>
      each instanceof StepFailedError || each instanceof ChildrenFailedError || this.#callOf(each) !== undefined;
    return (error instanceof JobFailure && error.options.final === true) || chainOf(error).some(isVerdict);
  }

  #callOf(error: unknown): string | undefined {
    const { rejected } = this.pass.queue;
    return error instanceof JobFailedError ? rejected.find((each) => each.error === error)?.name : undefined;
  }

  /** Returns what the attempt reports for an error that has ended the handler. */
  async onThrow(error: unknown): Promise<unknown> {
    const { budget, job } = this.pass.host;
    const [isFinal, call] = [this.isFinal(error), this.#callOf(error)];
    if (!isFinal && !budget.isLast && !job.signal.aborted) {
      await this.store();
    }
    const isStored = this.#unstored.length === 0;
    this.#unstored = [];
    this.pass.queue.rejected.length = 0;
    const reported = this.#causes.has(error) ? this.#causes.get(error) : error;
    if (error instanceof StepFailedError && isStored) {
      job.log(`The handler has acted on the failure of the step "${error.step}", so only a restart runs it again`);
    }
    if (isFinal) {
      budget.makeFinal(reported);
    }
    return call !== undefined && error instanceof Error
      ? new JobFailure(`the call "${call}" failed: ${error.message}`, { final: true, cause: error })
      : reported;
  }
}

function markerOf({ name }: Entry): string {
  return name.slice(0, MAX_NAME_LENGTH - FAILED_SUFFIX.length).toWellFormed() + FAILED_SUFFIX;
}
