import { randomUUID } from 'node:crypto';
import { setMaxListeners } from 'node:events';
import { hostname } from 'node:os';
import { setImmediate } from 'node:timers/promises';
import { Attempt } from './attempt.js';
import { errorListener, type HandlerOptions } from './handler-options.js';
import type { LeaseReporter } from './lease-reporter.js';
import type { Handler, LeasedJob } from './leased-job.js';
import { inRange, path } from './request.js';
import type * as Api from './schemas.js';
import { MAX_TIMEOUT_MS, pause, type Transport } from './transport.js';

const NAME = /^[\w.~-]{1,128}$/;
const MAX_LEASES_PER_POLL = 100;
const WAIT_MS = 20_000;
const MAX_RETRY_PAUSE_MS = 5000;
/** How long a stopping worker waits for its last poll, and for handlers that it has aborted. */
const GRACE_MS = 5000;

export interface WorkerOptions extends HandlerOptions {
  /** The maximum number of handlers that run at once. Default: 10. */
  concurrency?: number | undefined;
  /** The worker's name in lists of workers and leases. Default: the host name and the process ID. */
  name?: string | undefined;
  /** How long `stop` waits before it aborts the running handlers. Default: 20,000. */
  shutdownTimeoutMs?: number | undefined;
}

/** Fetches the jobs of a queue and runs them. It keeps the process alive until it is stopped. */
export class Worker {
  /** Resolves when a node has first accepted a poll, or when the worker stops. */
  readonly ready: Promise<void>;
  readonly #transport: Transport;
  readonly #reporter: LeaseReporter;
  readonly #route: string;
  readonly #handlers: Map<string, Handler>;
  readonly #name: string;
  readonly #concurrency: number;
  readonly #heartbeatIntervalMs: number;
  readonly #shutdownTimeoutMs: number;
  readonly #onError: (error: unknown, job?: LeasedJob) => void;
  readonly #running = new Map<Attempt, Promise<void>>();
  readonly #stopping = new AbortController();
  readonly #giveUp = new AbortController();
  readonly #polling: Promise<void>;
  #openPoll: Api.PollRequest | undefined;
  #stopped: Promise<void> | undefined;
  #wake = () => {};
  #becomeReady = () => {};

  constructor(
    [transport, reporter]: [Transport, LeaseReporter],
    queue: string,
    handlers: Record<string, Handler>,
    options: WorkerOptions,
  ) {
    this.#transport = transport;
    this.#reporter = reporter;
    this.#handlers = new Map(Object.entries(handlers).map(([name, each]) => [checked(name), each.bind(handlers)]));
    inRange('The number of handlers', this.#handlers.size, 1, 100);
    this.#route = path`/queues/${checked(queue)}/leases`;
    this.#name = options.name ?? `${hostname().slice(0, 100)}-${process.pid}`;
    inRange('The length of name', this.#name.length, 1, 128);
    this.#concurrency = inRange('concurrency', options.concurrency ?? 10, 1, 100_000);
    this.#heartbeatIntervalMs = inRange('heartbeatIntervalMs', options.heartbeatIntervalMs ?? 5000, 1, MAX_TIMEOUT_MS);
    this.#shutdownTimeoutMs = inRange('shutdownTimeoutMs', options.shutdownTimeoutMs ?? 20_000, 0, MAX_TIMEOUT_MS);
    this.#onError = errorListener(options);
    setMaxListeners(0, this.#giveUp.signal);
    this.ready = new Promise((resolve) => {
      this.#becomeReady = resolve;
    });
    this.#polling = this.#pollUntilStopped();
  }

  /**
   * Fetches no more jobs, and waits until the running handlers have ended and their outcomes are reported. Handlers that
   * outlast the shutdown timeout are aborted, and their attempts fail. A handler must not wait for this promise.
   */
  stop(): Promise<void> {
    this.#stopped ??= this.#shutDown();
    return this.#stopped;
  }

  async #shutDown(): Promise<void> {
    this.#stopping.abort();
    this.#wake();
    this.#becomeReady();
    // Dropping the open poll could lose a job that is being leased to it. Repeating it makes its node answer at once.
    const repeat = this.#openPoll && this.#poll(this.#openPoll, 0).catch(() => {});
    const polls = within(GRACE_MS, Promise.all([repeat, this.#polling]));
    // A handler that calls stop() before its first await isn't in the map yet.
    await Promise.resolve();
    await within(this.#shutdownTimeoutMs, Promise.all(this.#running.values()));
    this.#running.forEach((_, attempt) => attempt.stop('shutdown'));
    await Promise.all([polls, within(GRACE_MS, Promise.all(this.#running.values()))]);
    this.#running.forEach((_, attempt) => attempt.abandon());
    this.#giveUp.abort();
  }

  async #pollUntilStopped(): Promise<void> {
    // The first poll doesn't wait, so that the worker is ready sooner.
    for (let failures = 0, waitMs = 0; !this.#stopping.signal.aborted; ) {
      const max = Math.min(MAX_LEASES_PER_POLL, this.#concurrency - this.#running.size);
      if (max === 0) {
        await new Promise<void>((resolve) => {
          this.#wake = resolve;
        });
        // The reports of one batch free their slots together, and one poll can fill them all.
        await setImmediate();
        continue;
      }
      // A failed poll keeps its ID, so that the repeat returns the leases of a lost response.
      this.#openPoll ??= { worker: this.#name, handlers: [...this.#handlers.keys()], max, request_id: randomUUID() };
      try {
        await this.#poll(this.#openPoll, waitMs);
        [failures, waitMs] = [0, WAIT_MS];
        this.#becomeReady();
      } catch (error) {
        if (!this.#stopping.signal.aborted) {
          this.#onError(error);
        }
        await pause(Math.min(MAX_RETRY_PAUSE_MS, 250 * 2 ** failures++), this.#stopping.signal);
      }
    }
  }

  async #poll(poll: Api.PollRequest, waitMs: number): Promise<void> {
    const { signal } = this.#giveUp;
    const request = { body: { ...poll, wait: `${waitMs / 1000}s` }, waitMs, repeatable: true, signal };
    const { leases } = await this.#transport.send<Api.GrantedLeases>('POST', this.#route, request);
    this.#openPoll = undefined;
    const unstarted = leases.filter((lease) => this.#stopping.signal.aborted || !this.#start(lease));
    await Promise.all(unstarted.map(({ token }) => this.#reporter.deliver({ token, action: 'release' }, signal)));
  }

  #start(lease: Api.GrantedLease): boolean {
    const handler = this.#handlers.get(lease.handler);
    if (!handler) {
      return false;
    }
    const facts = {
      id: lease.job_id,
      webhookId: lease.webhook_id,
      scheduledAt: new Date(lease.scheduled_at),
      attempt: lease.attempt,
      fence: lease.fence,
      data: lease.data,
      checkpoint: lease.checkpoint ?? undefined,
      after: lease.after ?? [],
      traceparent: lease.traceparent,
    };
    const attempt = new Attempt(lease.token, facts, {
      reporter: this.#reporter,
      heartbeatIntervalMs: Math.min(this.#heartbeatIntervalMs, milliseconds(lease.heartbeat_timeout) / 3),
      onError: this.#onError,
      giveUp: this.#giveUp.signal,
    });
    const ended = attempt.run(handler).then(() => {
      this.#running.delete(attempt);
      this.#wake();
    });
    this.#running.set(attempt, ended);
    return true;
  }
}

function checked(name: string): string {
  if (typeof name !== 'string' || !NAME.test(name)) {
    throw new TypeError(`"${name}" is not a queue or handler name; expected 1 to 128 of A-Z a-z 0-9 . _ ~ -`);
  }
  return name;
}

/** Parses a duration in the form that the server writes, such as `PT1M30S`. Without one, there is no limit. */
function milliseconds(duration: string | undefined): number {
  const [, hours = 0, minutes = 0, seconds = 0] = /^PT(?:(\d+)H)?(?:(\d+)M)?(?:([\d.]+)S)?$/.exec(duration ?? '') ?? [];
  return ((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)) * 1000 || Infinity;
}

/** Waits for `work`, but for at most `ms`. */
async function within(ms: number, work: Promise<unknown>): Promise<void> {
  const timer = new AbortController();
  await Promise.race([work, pause(ms, timer.signal)]);
  timer.abort();
}
