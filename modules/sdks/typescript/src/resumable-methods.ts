import { onlyResult } from './child-groups.js';
import type { LeaseSteps } from './lease-steps.js';
import type { LeasedJob } from './leased-job.js';
import { guard } from './rejection-guard.js';
import type { CallOptions, ChildJob } from './resumable.js';
import { checkTask, type UntypedTask } from './task.js';
import { childJobs } from './task-children.js';
import type { TaskChild } from './task-options.js';

export type Resumable = Pick<
  LeasedJob,
  'step' | 'sleep' | 'snooze' | 'waitForEvent' | 'children' | 'call' | 'suspended'
>;

/** Returns the methods of a job. They reject instead of throwing, and the rejection can't end the process. */
export function resumable(steps: () => LeaseSteps): Resumable {
  return {
    step: (name, work) => refusing(() => steps().step(name, work)),
    sleep: (name, duration) => refusing(() => steps().sleep(name, duration)),
    snooze: (delay) => refusing(() => steps().snooze(delay)),
    waitForEvent: (name, options) => refusing(() => steps().waitForEvent(name, options)),
    children: (name: string, source: object, ...rest: (object | undefined)[]) =>
      refusing(() => {
        if (Symbol.iterator in source) {
          return steps().children(name, source as Iterable<ChildJob>, rest[0]);
        }
        const task = source as UntypedTask;
        checkTask(task);
        return steps().children(name, childJobs(task, rest[0] as Iterable<TaskChild<unknown>>), rest[1], task);
      }),
    call: (name: string, source: object, payload?: unknown, { timeout, ...options }: CallOptions = {}) =>
      refusing(() => {
        const task = source as UntypedTask;
        checkTask(task);
        const child = childJobs(task, [{ ...options, key: 'call', payload }]);
        return steps().children(name, child, { timeout }, task, onlyResult);
      }),
    suspended: false,
  };
}

function refusing(call: () => Promise<unknown>): Promise<never> {
  try {
    return call() as Promise<never>;
  } catch (error) {
    const refusal = Promise.reject(guard(error));
    refusal.catch(() => {});
    return refusal;
  }
}
