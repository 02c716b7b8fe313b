import { inspect } from 'node:util';
import { hasSchedule, type JobInput, withTextDelay } from '../api/job-input.js';
import type { JobRequest } from '../api/schemas.js';

type Optional<T> = { [Field in keyof T]?: T[Field] | undefined };
type CallField =
  `webhook_${string}` | 'payload_base64' | 'signing_secret' | 'oidc_audience' | 'oauth2' | 'timeout' | 'completion';

/** The fields that one job of a task can set. */
export type TaskJobOptions = Optional<Omit<JobInput, 'handler' | 'queue' | 'payload' | 'after' | CallField>> & {
  /** The jobs that must end first: their IDs, or what `enqueue` or `create` has returned. */
  after?: readonly (string | { readonly id: string })[] | undefined;
};

/**
 * The fields that all jobs of a task share. A job can override each field, label and retry setting. `unique_for` and
 * `unique_release` apply to the jobs that have a unique key.
 */
export type TaskDefaults = Pick<
  TaskJobOptions,
  | 'retry'
  | 'priority'
  | 'work_timeout'
  | 'heartbeat_timeout'
  | 'delivery'
  | 'unique_for'
  | 'unique_release'
  | 'concurrency_key'
  | 'hold_key'
  | 'labels'
  | 'name'
  | 'description'
  | 'jitter'
  | 'on_failure'
  | 'on_success'
  | 'misfire_policy'
  | 'misfire_max_age'
  | 'worker_absence'
>;

/** The fields of a one-time job. Without `delay`, `timestamp` or `after`, it runs now. */
export type OneTimeOptions = TaskDefaults &
  Pick<TaskJobOptions, 'id' | 'delay' | 'timestamp' | 'after' | 'after_outcome' | 'unique_key' | 'unique_for'>;

/** A child for `job.children`, with a key that is unique in its group. */
export type TaskChild<Payload> = TaskDefaults &
  Pick<TaskJobOptions, 'delay' | 'timestamp' | 'unique_key'> & { key: string | number } & (undefined extends Payload
    ? { payload?: Payload }
    : { payload: Payload });

/** Keeps an argument from widening `T`. The built-in `NoInfer` needs TypeScript 5.4. */
export type Fixed<T> = [T][T extends unknown ? 0 : never];

/** A payload, which can be omitted if the task needs none, and options. */
export type TaskArguments<Payload, Options> = undefined extends Payload
  ? [payload?: Payload, options?: Options]
  : [payload: Payload, options?: Options];

/** Rejects options that would be ignored. The server checks all other fields. */
export function checkOptions(options: TaskJobOptions): void {
  if (typeof options !== 'object' || options === null || options instanceof Date) {
    throw new TypeError(`The options are ${inspect(options)}; expected an object such as { delay: '10m' }`);
  }
  const fixed = ['handler', 'queue', 'payload'].find((field) => field in options);
  if (fixed) {
    throw new TypeError(`${fixed} is not an option of a task's job; to choose it, use db.jobs.enqueue`);
  }
}

/**
 * Returns the request for one job of a task.
 *
 * @param uniqueKey derives the job's key, if the task does so
 */
export function requestOf(
  task: { name: string; queue: string; defaults: TaskDefaults },
  payload: unknown,
  options: TaskJobOptions,
  uniqueKey?: () => unknown,
): JobRequest {
  checkOptions(options);
  const { name: handler, queue, defaults } = task;
  const job = Object.assign(merged<TaskJobOptions>(defaults, options), { handler, queue, payload }) as JobInput;
  if (defaults.retry && typeof options.retry === 'object') {
    job.retry = merged(defaults.retry, options.retry);
  }
  if (defaults.labels && options.labels) {
    job.labels = merged(defaults.labels, options.labels);
  }
  if (Array.isArray(options.after)) {
    job.after = options.after.map((each) => each?.id ?? each);
  }
  if (!hasSchedule(job)) {
    job.delay = '0s';
  }
  const isOneTime = (job.delay ?? job.timestamp) !== undefined && !job.after && !job.cron_expression;
  if (uniqueKey && isOneTime && job.unique_key === undefined) {
    job.unique_key = `${queue}/${handler}/${checkedKey(handler, uniqueKey())}`;
  }
  for (const field of ['unique_for', 'unique_release'] as const) {
    if (field in defaults && !job.unique_key && options[field] === undefined) {
      delete job[field];
    }
  }
  return withTextDelay(job);
}

function checkedKey(task: string, key: unknown): string | number {
  if ((typeof key === 'string' && key !== '') || (typeof key === 'number' && Number.isFinite(key))) {
    return key;
  }
  throw new TypeError(`The unique key of the task "${task}" is ${inspect(key)}; expected a string or a number`);
}

function merged<T extends object>(defaults: T, own: T): T {
  const all = Object.assign({}, defaults) as T;
  for (const field in own) {
    if (own[field] !== undefined) {
      all[field] = own[field];
    }
  }
  return all;
}
