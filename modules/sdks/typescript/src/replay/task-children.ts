import type { Child } from '../api/schemas.js';
import type { Page } from '../resources/resource.js';
import type { ChildJob } from '../tasks/resumable.js';
import type { UntypedTask } from '../tasks/task.js';
import { requestOf, type TaskChild } from '../tasks/task-options.js';
import { parse, validated } from '../tasks/validation.js';
import { withClampedDelay } from './wait-durations.js';

/** Validates the children of a task, and converts them to jobs. */
export async function* childJobs(task: UntypedTask, children: Iterable<TaskChild<unknown>>): AsyncIterable<ChildJob> {
  const { uniqueKey } = task;
  for (const { key, payload, ...options } of children) {
    const copy = await validated(task, 'payload', payload);
    yield {
      ...requestOf(task, copy, withClampedDelay(options), uniqueKey && (() => uniqueKey(payload as never))),
      key,
    };
  }
}

/** Parses the results of the completed children. Reading one that was too large still throws. */
export async function withParsedResults(task: UntypedTask, page: Page<Child>): Promise<Page<Child>> {
  for (const child of page.items) {
    if (child.outcome === 'completed' && !child.result_truncated && !child.result_omitted) {
      child.result = await parse(task, 'result', child.result);
    }
  }
  return page;
}
