import type { LeasedJob } from '../tasks/leased-job.js';
import type { AnyEventOptions, CallOptions, ChildJob } from '../tasks/resumable.js';
import { checkTask, type UntypedTask } from '../tasks/task.js';
import type { TaskChild } from '../tasks/task-options.js';
import { onlyResult } from './child-groups.js';
import type { LeaseSteps } from './lease-steps.js';
import { guard } from './rejection-guard.js';
import { childJobs } from './task-children.js';

export type Resumable = Pick<
  LeasedJob,
  'step' | 'tryStep' | 'sleep' | 'snooze' | 'waitForEvent' | 'waitForAny' | 'children' | 'call' | 'suspended'
>;

export interface ResumableHost {
  steps(): LeaseSteps;
  /** Returns true if the refused call must stay pending, because the handler would only repeat it. */
  onRefusal(name: string, error: unknown): boolean;
}

/** Returns the methods of a job. They reject instead of throwing, and the rejection can't end the process. */
export function resumable(host: ResumableHost): Resumable {
  const methods: Resumable = {
    step: (name, work) => refusing(host, name, () => host.steps().step(name, work)),
    tryStep: (name, work, options) => refusing(host, name, () => host.steps().tries.run(methods, name, work, options)),
    sleep: (name, duration) => refusing(host, name, () => host.steps().sleep(name, duration)),
    snooze: (delay) => refusing(host, '', () => host.steps().snooze(delay)),
    waitForEvent: (name, options) => refusing(host, name, () => host.steps().events.waitForEvent(name, options)),
    waitForAny: (name: string, options: AnyEventOptions) =>
      refusing(host, name, () => host.steps().events.waitForAny(name, options)),
    children: (name: string, source: object, ...rest: (object | undefined)[]) =>
      refusing(host, name, () => {
        if (Symbol.iterator in source) {
          return host.steps().children(name, source as Iterable<ChildJob>, rest[0]);
        }
        const task = source as UntypedTask;
        checkTask(task);
        return host.steps().children(name, childJobs(task, rest[0] as Iterable<TaskChild<unknown>>), rest[1], task);
      }),
    call: (name: string, source: object, payload?: unknown, { timeout, ...options }: CallOptions = {}) =>
      refusing(host, name, () => {
        const task = source as UntypedTask;
        checkTask(task);
        const child = childJobs(task, [{ ...options, key: 'call', payload }]);
        return host.steps().children(name, child, { timeout }, task, onlyResult);
      }),
    suspended: false,
  };
  return methods;
}

function refusing(host: ResumableHost, name: string, call: () => Promise<unknown>): Promise<never> {
  try {
    return call() as Promise<never>;
  } catch (error) {
    if (host.onRefusal(name, error)) {
      return new Promise(() => {});
    }
    const refusal = Promise.reject(guard(error));
    refusal.catch(() => {});
    return refusal;
  }
}
