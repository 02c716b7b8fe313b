import type { ApiRequest, RequestOptions } from './api/request.js';
import type * as Api from './api/schemas.js';
import { type ClientOptions, optionsOf } from './http/client-options.js';
import { Transport } from './http/transport.js';
import { LeaseReporter } from './reporting/lease-reporter.js';
import { Executions } from './resources/executions.js';
import { holders, scheduledTimes } from './resources/job-outcome.js';
import { type EnqueuedJob, Jobs } from './resources/jobs.js';
import { Leases } from './resources/leases.js';
import { NamedResources, Queues } from './resources/named-resources.js';
import { byName, type HandlerMethods, type TaskHandler } from './tasks/handlers.js';
import { JobHandle } from './tasks/job-handle.js';
import type { Handler } from './tasks/leased-job.js';
import { handleRows, rowOf } from './tasks/outbox-rows.js';
import type { Task, UntypedTask } from './tasks/task.js';
import { type EnqueueOptions, TaskEnqueuer } from './tasks/task-enqueuer.js';
import type { Fixed, TaskArguments } from './tasks/task-options.js';
import { type CallbackOptions, CallbackRunner } from './webhooks/callback-runner.js';
import type { WebhookCall } from './webhooks/webhook-call.js';
import { Worker, type WorkerOptions } from './worker/worker.js';

/** A client for a Scheduled-DB cluster. Create one and share it. It needs no closing. */
export class ScheduledDb {
  readonly jobs: Jobs;
  readonly executions: Executions;
  readonly leases: Leases;
  readonly queues: Queues;
  readonly calendars: NamedResources<Api.CalendarRequest, Api.Calendar>;
  readonly secrets: NamedResources<Api.SecretRequest, Api.Secret>;
  readonly #transport: Transport;
  readonly #reporter: LeaseReporter;
  readonly #callbacks: CallbackRunner;
  readonly #tasks: TaskEnqueuer;

  /** @param options the options, or just a URL */
  constructor(options: ClientOptions | string = {}) {
    this.#transport = new Transport(optionsOf(options));
    this.jobs = new Jobs(this.#transport);
    this.executions = new Executions(this.#transport);
    this.leases = new Leases(this.#transport);
    this.queues = new Queues(this.#transport);
    this.calendars = new NamedResources(this.#transport, 'calendars');
    this.secrets = new NamedResources(this.#transport, 'secrets');
    this.#reporter = new LeaseReporter(this.#transport);
    this.#callbacks = new CallbackRunner(this.#reporter);
    this.#tasks = new TaskEnqueuer(this.jobs);
  }

  /**
   * Creates a job that runs a task now, or as the options say. Resolves when the job is stored.
   *
   * @throws ValidationError if the payload is invalid
   */
  async enqueue<Payload, Result, ParsedPayload, ParsedResult>(
    task: Task<Payload, Result, ParsedPayload, ParsedResult>,
    ...job: TaskArguments<Fixed<Payload>, EnqueueOptions>
  ): Promise<JobHandle<ParsedResult> & EnqueuedJob> {
    const stored = await this.#tasks.enqueue(task, job[0], job[1]);
    const handle = Object.assign(new JobHandle<ParsedResult>(this.#transport, this.jobs, task, stored.id), stored);
    // A duplicate can be another kind of job.
    scheduledTimes.set(handle, stored.created ? scheduledTimes.get(stored) : undefined);
    const holder = holders.get(stored);
    if (holder) {
      holders.set(handle, holder);
    }
    return handle;
  }

  /**
   * Returns the handle of a job from `outbox.enqueue`. Its methods wait up to 30 seconds for the relay to send the job.
   * They throw a `TypeError` for a job with a unique key, and for a statement from `outbox.replace`.
   */
  job<Payload, Result, ParsedPayload, ParsedResult>(
    task: Task<Payload, Result, ParsedPayload, ParsedResult>,
    statement: { readonly id: string },
  ): JobHandle<ParsedResult>;
  /** Returns the handle of a task's one-time job, without sending a request. */
  job<Payload, Result, ParsedPayload, ParsedResult>(
    task: Task<Payload, Result, ParsedPayload, ParsedResult>,
    id: string,
  ): JobHandle<ParsedResult>;
  job(task: UntypedTask, job: string | { readonly id: string }): JobHandle {
    const handle = new JobHandle(this.#transport, this.jobs, task, typeof job === 'object' ? job.id : job);
    handleRows.set(handle, rowOf(job));
    return handle;
  }

  /** Starts a worker for tasks that share a queue. */
  work(handlers: readonly TaskHandler[], options?: WorkerOptions): Worker;
  /** Starts a worker that runs the jobs of `queue` whose `handler` is a key of `handlers`. */
  work(queue: string, handlers: Record<string, Handler>, options?: WorkerOptions): Worker;
  /** Starts a worker whose handlers are the methods of an instance. */
  work<T extends object>(queue: string, handlers: T & HandlerMethods<T>, options?: WorkerOptions): Worker;
  work(first: string | readonly TaskHandler[], second: object = {}, third: WorkerOptions = {}): Worker {
    const [queue, handlers, options] = typeof first === 'object' ? [...byName(first), second] : [first, second, third];
    return new Worker([this.#transport, this.#reporter], queue, handlers, options);
  }

  /**
   * Runs the work of a call with `completion: 'callback'`, to which you respond with 202. The promise resolves when the
   * outcome has been reported, and never rejects. Throws if the call has no lease.
   */
  runCallback(call: WebhookCall, handler: Handler, options: CallbackOptions = {}): Promise<void> {
    return this.#callbacks.run(call, handler, options);
  }

  /** Returns the public keys with which a `WebhookVerifier` can verify calls. */
  signingKeys(options?: RequestOptions): Promise<Api.SigningKeys> {
    return this.#transport.send('GET', '/signing-keys', { ...options, global: true });
  }

  /** Calls an operation that has no method, with the same failover and errors. `path` is relative to the namespace. */
  request<T = unknown>(method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE', path: `/${string}`, request?: ApiRequest) {
    return this.#transport.send<T>(method, path, request);
  }
}
