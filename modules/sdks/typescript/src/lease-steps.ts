import { createHash } from 'node:crypto';
import { types } from 'node:util';
import { storedFailure, summaryOf } from './error-text.js';
import { messageOf } from './errors.js';
import { HandlerPass, isSuspension } from './handler-pass.js';
import { encodeJob } from './job-creator.js';
import { decode, encode } from './json.js';
import { JobFailure, type LeasedJob } from './leased-job.js';
import { Listing } from './resource.js';
import type { ChildGroup, ChildJob, ChildrenOptions, StepContext } from './resumable.js';
import type * as Api from './schemas.js';
import { type EncodedChild, type StepHost, StepRequests } from './step-requests.js';
import { insideStep } from './step-work.js';
import { checkTask, type UntypedTask } from './task.js';
import { childJobs, withParsedResults } from './task-children.js';
import type { TaskChild } from './task-options.js';
import { ValidationError } from './validation.js';

const MAX_VALUE_BYTES = 256 << 10;
const MIN_SNOOZE_MS = 30_000;
/** Each pass sends the group again, so a large one snoozes longer in a full namespace. */
const SNOOZE_MS_PER_CHILD = 10;
const MAX_CHILDREN = 100_000;
const ISO_DATE = /^\d{4}-\d\d-\d\d/;

type ChildJobs = Iterable<ChildJob> | AsyncIterable<ChildJob>;

/** Runs the steps and waits of one lease. It is created when the handler first uses one. */
export class LeaseSteps {
  readonly pass: HandlerPass;
  readonly #host: StepHost;
  readonly #requests: StepRequests;

  constructor(host: StepHost) {
    if (!host.lease.steps) {
      throw new JobFailure('steps and waits need a release later than 1.1 on all nodes of the cluster');
    }
    this.#host = host;
    this.pass = new HandlerPass(host.lease.steps, host.onError);
    this.#requests = new StepRequests(host, this.pass);
    if (host.lease.at_most_once) {
      this.pass.reject(
        "a job with delivery at_most_once can't use steps or waits, because resuming runs its handler again",
      );
    }
  }

  step(name: string, work: (step: StepContext) => unknown): Promise<unknown> {
    const { job, lease } = this.#host;
    return this.pass.run(name, 'step', async (stored) => {
      if (stored) {
        return stored.result ?? null;
      }
      if (job.signal.aborted) {
        throw this.pass.fail(job.signal.reason);
      }
      const identity = `${lease.webhook_id}\n${lease.restarts ?? 0}\n${name}`;
      const idempotencyKey = createHash('sha256').update(identity).digest('hex').slice(0, 32);
      try {
        const value = await insideStep(this.pass, name, () => work({ idempotencyKey }));
        return await this.#requests.store(name, this.#checked(name, value));
      } catch (error) {
        if (!isSuspension(error)) {
          job.log(`The step "${name}" failed: ${summaryOf(error)}`);
          if (job.signal.aborted) {
            // The step was interrupted, so the handler must not continue as if it had failed.
            this.pass.fail(error);
          }
        }
        throw error;
      }
    });
  }

  /** Is called before a wait is reported. */
  async storeCaughtFailures(): Promise<void> {
    await Promise.all(
      this.pass.caughtFailures.map(([name, error]) => this.#requests.store(name, storedFailure(error), true)),
    );
  }

  /** Returns a copy. A value that can't be stored is a permanent failure, because each retry would repeat the work. */
  #checked(name: string, value: unknown): unknown {
    let json: string;
    try {
      json = encode(value, true);
    } catch (error) {
      throw this.pass.reject(`the value of the step "${name}" can't be stored: ${messageOf(error)}`);
    }
    const bytes = Buffer.byteLength(json);
    if (bytes > MAX_VALUE_BYTES) {
      throw this.pass.reject(
        `the value of the step "${name}" has ${bytes} bytes as JSON; the limit is ${MAX_VALUE_BYTES}`,
      );
    }
    return decode(json);
  }

  sleep(name: string, duration: string | Date): Promise<void> {
    return this.#wait(name, 'sleep', async (stored) => {
      if (!stored?.done) {
        throw this.#suspend(
          types.isDate(duration)
            ? { name, until: duration.toJSON() ?? String(duration) }
            : { name, [ISO_DATE.test(duration) ? 'until' : 'delay']: String(duration) },
        );
      }
    });
  }

  snooze(delay: string): Promise<never> {
    return this.pass.wait('snooze', undefined, async () => {
      this.pass.requireActive();
      throw this.#suspend({ delay: String(delay) });
    });
  }

  #wait<T>(name: string, kind: 'sleep' | 'children', work: (stored: Api.Step | undefined) => Promise<T>): Promise<T> {
    return this.pass.wait(kind, name, () => this.pass.run(name, kind, work));
  }

  /** Ends a handler or a middleware; see `HandlerPass.settle`. */
  settle(thrown?: { error: unknown }): Promise<void> {
    return this.pass.settle(thrown).finally(() => this.#showSuspension());
  }

  #suspend(fields: Partial<Api.LeaseReport>, kind?: 'children'): Error {
    const suspension = this.pass.suspend(fields, kind);
    this.#showSuspension();
    return suspension;
  }

  /** A getter would make every job slower to create. */
  #showSuspension(): void {
    Object.assign(this.#host.job, { suspended: this.pass.suspension !== undefined });
  }

  children(name: string, jobs: ChildJobs, { timeout }: ChildrenOptions = {}, task?: UntypedTask): Promise<ChildGroup> {
    return this.#wait(name, 'children', async (stored) => {
      if (stored?.done) {
        return this.#group(stored, task);
      }
      if (!stored?.sealed) {
        const children = await this.#encoded(name, jobs).catch((error: unknown) => {
          throw error instanceof ValidationError
            ? this.pass.reject(`the group "${name}" was rejected: ${error.message}`)
            : error;
        });
        if (!(await this.#requests.addChildren(name, children))) {
          // The children that exist may need this worker's slot.
          const delay = `${Math.max(MIN_SNOOZE_MS, children.length * SNOOZE_MS_PER_CHILD)}ms`;
          throw this.#suspend({ delay }, 'children');
        }
      }
      throw this.#suspend({ children: name, timeout: timeout?.toString() });
    });
  }

  /** Converts all children before the first is created. */
  async #encoded(name: string, jobs: ChildJobs): Promise<EncodedChild[]> {
    const children = new Map<string, EncodedChild>();
    for await (const job of jobs) {
      const key = typeof job.key === 'number' ? String(job.key) : job.key;
      this.pass.checkName('child key', key);
      if (children.has(key)) {
        throw this.pass.reject(`the key "${key}" is used twice in the group "${name}"; each child needs its own`);
      }
      if (children.size === MAX_CHILDREN) {
        throw this.pass.reject(`the group "${name}" exceeds the limit of ${MAX_CHILDREN} children`);
      }
      const fields = { ...job, key, queue: job.queue ?? (job.handler ? this.#host.queue : undefined) };
      children.set(key, { key, json: encodeJob(fields) });
    }
    return [...children.values()];
  }

  #group(step: Api.Step, task: UntypedTask | undefined): ChildGroup {
    const { total = 0, completed = 0, failed = 0, timeout = 0, open = 0 } = step;
    const { cancelled = 0, missed = 0, skipped = 0, unknown = 0 } = step;
    const counts = { total, completed, failed, timeout, open, cancelled, missed, skipped, unknown };
    const timedOut = step.timed_out === true;
    const throwIfIncomplete = () => {
      if (completed < total) {
        const message = `${total - completed} of ${total} children in the group "${step.name}" did not complete`;
        throw new JobFailure(message + (timedOut ? ' before its timeout' : ''), { final: true });
      }
    };
    const results = () =>
      new Listing(async (cursor) => {
        const page = await this.#requests.children(step.name, cursor);
        return task ? withParsedResults(task, page) : page;
      });
    return { ...counts, timedOut, throwIfIncomplete, results };
  }
}

export type Resumable = Pick<LeasedJob, 'step' | 'sleep' | 'snooze' | 'children' | 'suspended'>;

/** Returns the methods of a job. A call that the handler doesn't await must not end the process when it rejects. */
export function resumable(steps: () => LeaseSteps): Resumable {
  const call = (action: () => unknown) => {
    const outcome = (async () => action())() as Promise<never>;
    outcome.catch(() => {});
    return outcome;
  };
  return {
    step: (name, work) => call(() => steps().step(name, work)),
    sleep: (name, duration) => call(() => steps().sleep(name, duration)),
    snooze: (delay) => call(() => steps().snooze(delay)),
    children: (name: string, source: object, ...rest: (object | undefined)[]) =>
      call(() => {
        if (Symbol.iterator in source) {
          return steps().children(name, source as Iterable<ChildJob>, rest[0]);
        }
        const task = source as UntypedTask;
        checkTask(task);
        return steps().children(name, childJobs(task, rest[0] as Iterable<TaskChild<unknown>>), rest[1], task);
      }),
    suspended: false,
  };
}
