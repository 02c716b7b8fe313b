import { chainOf } from '../errors/error-text.js';
import type { HandlerPass } from './handler-pass.js';
import { type Call, isUnhandled } from './pending-call.js';
import { advance, storedFailure } from './step-names.js';
import type { StepRequests } from './step-requests.js';
import { lostParts } from './stored-errors.js';
import { MAX_NOTES, MAX_STEPS, RETRY_NOTE } from './worker-notes.js';

/**
 * Stores the failures that a handler has caught, so that later passes take the same path.
 *
 * A failure that a wait follows is permanent. One that only a step follows is provisional, because that step may be in a
 * `finally` block. If the handler then throws the failure or snoozes, a note revokes it, and its step runs again.
 */
export class CaughtFailures {
  /** Whether the handler has failed only because of an earlier attempt's failure, which is now revoked. */
  needsAnotherPass = false;
  /** The calls of this pass that have thrown a provisional failure. */
  readonly #provisional = new Set<Call>();
  #storing: Promise<unknown> | undefined;

  constructor(
    private readonly pass: HandlerPass,
    private readonly requests: StepRequests,
  ) {}

  onReplay(call: Call): void {
    if (call.failure?.stored && !this.pass.names.isPermanent(call.failure.stored)) {
      this.#provisional.add(call);
    }
  }

  /** Stores the failures that have led to a new call. Its work must await the returned promise, if any. */
  storeBefore(call: Call): Promise<unknown> | undefined {
    const { journal, names, size } = this.pass;
    for (const [name, state] of this.pass.host.budget.hasFailure ? names.failing() : []) {
      const { use, failed, pending } = state;
      const last = failed.at(-1) as Call;
      if (state === call.state || isUnhandled(last) || (last.outer !== undefined && last.outer !== call.outer)) {
        continue;
      }
      const hasRoom = journal.failures + this.#provisional.size < MAX_NOTES && size < MAX_STEPS - MAX_NOTES;
      if (hasRoom && last.outer === undefined) {
        advance(state);
        Object.assign(pending ?? {}, { use: state.use });
        this.#provisional.add(last);
        const storing = Promise.all([this.#storing, this.#store(name, use, failed, true)]).then(() => {
          this.#storing = this.#storing === storing ? undefined : this.#storing;
        });
        this.#storing = storing;
      } else if (call.kind === 'step') {
        const reason = hasRoom ? 'it is inside another step' : 'the execution has too many steps or failures';
        this.pass.host.handler.warnOnce(
          'unstored',
          `continues after a failure of the step "${name}" that isn't stored, because ${reason}, so a crash or a ` +
            'retry runs that step again; catch the error inside the step and return a value',
        );
      }
    }
    return this.#storing;
  }

  /** Stores the failed tries of a step whose work has now succeeded. */
  async storeTries(call: Call): Promise<void> {
    const { names, size } = this.pass;
    await this.#storing;
    const { use, failed } = call.state;
    call.state.failed = [];
    // A later pass must fail as often as this one did. Otherwise it would skip the `catch` blocks, and number the later
    // steps differently. The record takes a step, so it is omitted near the limit if no numbers depend on it.
    if (failed.length > 0 && (size < MAX_STEPS / 2 || names.hasRepeats)) {
      advance(call.state);
      call.use = call.state.use;
      await this.requests.store(call.name, use, storedFailure(failed), true);
    }
  }

  /** Tells the server that the step whose failure caused this attempt was reached, although it has failed again. */
  async onCompletion(): Promise<void> {
    for (const [name, { use, failed }] of this.pass.names.failing()) {
      if (this.pass.host.budget.isFailedStep(name)) {
        await this.requests.store(name, use, storedFailure(failed, true), true);
      }
    }
  }

  /** A handler that reaches a wait has acted on the failures that it caught, whereas a snooze is used to retry. */
  async onSuspension(calls: Call[]): Promise<void> {
    const waits = calls.filter(({ kind }) => kind !== 'snooze');
    const isSnoozing = calls.some(({ kind }) => kind === 'snooze');
    const isRetried = ({ rejection }: Call) =>
      isSnoozing && !waits.some(({ madeAt }) => madeAt >= (rejection?.at ?? 0));
    const stores = this.pass.names.failing().map(async ([name, { use, failed }]) => {
      const last = failed.at(-1) as Call;
      if (!isUnhandled(last) && !isRetried(last)) {
        await this.#store(name, use, failed, undefined);
      }
    });
    await Promise.all(stores);
    this.#warnOfRetry(await this.#revoke([...this.#provisional].filter(isRetried)), 'snoozes');
  }

  /**
   * Revokes the failures that have caused an error. An error of the handler's own can be a reaction to them, as in "3
   * items failed", or be unrelated. It counts as a reaction if it is final, or once a later attempt gets no further.
   */
  async onThrow(error: unknown, isOwn: boolean): Promise<void> {
    const chain = chainOf(error);
    const isOld = ({ failure }: Call) => (failure?.stored?.attempt ?? Infinity) < this.pass.host.lease.attempt;
    const { budget } = this.pass.host;
    const isFinal = budget.isFinal(error);
    const isReaction = (call: Call) => isOwn && (isFinal || (!budget.hasStartedStep && isOld(call)));
    // The error of a failed undo can have the first failure as its cause.
    const source = budget.sourceOf(error);
    const inner = chainOf(source?.failure?.error).slice(1);
    const isUndone = (call: Call) => inner.includes(call.failure?.error);
    const isCause = (call: Call) => (chain.includes(call.failure?.error) && !isUndone(call)) || isReaction(call);
    const revoked = await this.#revoke([...this.#provisional].filter(isCause), isFinal);
    if (!isFinal) {
      this.needsAnotherPass ||= revoked.some(isOld);
      this.#warnOfRetry(revoked, 'throws');
    }
  }

  async #revoke(calls: Call[], isFinal = false): Promise<Call[]> {
    const { journal } = this.pass;
    const revoked = calls.filter(({ name, use }) => journal.lastFailures(name, use).length > 0);
    const keys = new Map(revoked.toReversed().map(({ name, use }) => [name, use]));
    const retried = [...keys].flatMap(([name, from]) => journal.lastFailures(name, from).map((use) => ({ name, use })));
    if (retried.length > 0) {
      const final = isFinal ? this.pass.host.lease.attempt : undefined;
      const note = { name: 'Retry', message: 'these failed steps run again', retried, final };
      await this.requests.store(RETRY_NOTE, journal.notes.nextUse(RETRY_NOTE), note, true);
    }
    calls.forEach((call) => this.#provisional.delete(call));
    return revoked;
  }

  #warnOfRetry([call]: Call[], action: string): void {
    if (call) {
      const predicate =
        `${action} after the step "${call.name}" has failed and later steps have run. "${call.name}" will run again, ` +
        'but no stored step will. If the later steps undo or replace work, or release a lock, run the step with ' +
        'tryStep, and catch only StepFailedError';
      this.pass.warn('retry', predicate);
    }
  }

  #store(name: string, use: number, tries: Call[], provisional: true | undefined): Promise<void> {
    const lost = lostParts(tries.at(-1)?.failure?.error);
    if (lost.length > 0) {
      this.pass.host.handler.warnOnce(
        'class',
        `catches an error from the step "${name}" that later passes get without ${lost.join(', ')}; ` +
          'if it depends on that, catch the error inside the step and return a value',
      );
    }
    const last = this.pass.host.budget.wasLast(tries.at(-1)) || undefined;
    return this.requests.store(name, use, { ...storedFailure(tries, provisional), last }, true);
  }
}
