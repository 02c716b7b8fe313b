import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { clearTimeout, setTimeout } from 'node:timers';
import { ScheduledDb } from './client.js';
import { ApiError, ScheduledDbError, UnavailableError } from './errors/errors.js';
import type { HandlerMethods, TaskHandler } from './tasks/handlers.js';
import type { Handler } from './tasks/leased-job.js';
import { findJava } from './test-node/java-finder.js';
import type { Worker, WorkerOptions } from './worker/worker.js';

const START_TIMEOUT_MS = 60_000;
const ADVANCE_TIMEOUT_MS = 600_000;
const KEPT_LOG_CHARACTERS = 4000;
const REMEDY =
  'install it, or set SCHEDULED_DB to the executable, the portable jar or the URL of a test node, as in: ' +
  'export SCHEDULED_DB=/path/to/release/scheduled-db-VERSION.jar';

export interface TestNodeOptions {
  /** The initial time of the clock. Default: the current time. */
  now?: Date | string | undefined;
  /**
   * The `scheduled-db` executable, the portable jar, or the URL of a running test node. Default: `SCHEDULED_DB`, or
   * else the executable on the path.
   */
  program?: string | undefined;
  /** Flags of `scheduled-db dev` without their dashes, such as `{ 'signing-secret': 'signing' }`. */
  settings?: Record<string, string | number> | undefined;
}

export interface AdvanceOptions {
  /** Advances as if the node had been down, so that misfire policies apply. */
  outage?: boolean | undefined;
  /** Fails after this many calls. Default: 10,000. */
  maxCalls?: number | undefined;
}

export interface Advanced {
  now: Date;
  /** The number of calls that were made. */
  calls: number;
}

/** A `scheduled-db dev` process, whose clock moves only when a test advances it. It exits with this process. */
export class TestNode {
  /** A client for this node, which ignores the environment's API key and namespace. */
  readonly client: ScheduledDb;
  readonly #workers: Worker[] = [];
  readonly #stop: () => Promise<void>;
  /** The initial time, if it isn't the one that the node was started with. */
  #start: Date | string | undefined;

  private constructor(
    readonly url: string,
    stop: () => Promise<void>,
  ) {
    this.client = new ScheduledDb({ url, apiKey: '', namespace: 'default' });
    this.#stop = stop;
  }

  /** Starts a node on a free port, and waits until it is ready. */
  static async start({ now, program, settings = {} }: TestNodeOptions = {}): Promise<TestNode> {
    const location = program ?? (process.env.SCHEDULED_DB || 'scheduled-db');
    if (/^https?:\/\//.test(location)) {
      const [setting] = Object.keys(settings);
      if (setting) {
        throw new ScheduledDbError(
          `settings can't change the running node at ${location}; pass --${setting} to scheduled-db dev instead`,
        );
      }
      return TestNode.connect(location, { now });
    }
    if (location.endsWith('.jar') && !existsSync(location)) {
      throw new ScheduledDbError(`${location} doesn't exist; ${REMEDY}`);
    }
    const flags = { port: 0, ...(now && { now: typeof now === 'string' ? now : now.toISOString() }), ...settings };
    const args = Object.entries(flags).flatMap(([name, value]) => [`--${name}`, String(value)]);
    const child = location.endsWith('.jar')
      ? spawn(findJava(), ['-XX:TieredStopAtLevel=1', '-jar', location, 'dev', '--watch-stdin', ...args])
      : spawn(location, ['dev', ...args]);
    const closed = new Promise<void>((resolve) => child.once('close', resolve));
    const url = await ready(child, location);
    // A test that never calls stop() must not hang. The node exits when its standard input closes.
    for (const handle of [child, child.stdin, child.stdout, child.stderr]) {
      (handle as { unref?(): void }).unref?.();
    }
    return new TestNode(url, () => {
      child.ref();
      child.stdin.destroy();
      child.stdout.destroy();
      child.stderr.destroy();
      return closed;
    });
  }

  /** Connects to a running test node, such as one in a container, and deletes its data. `stop` leaves it running. */
  static async connect(url: string, { now }: Pick<TestNodeOptions, 'now'> = {}): Promise<TestNode> {
    const node = new TestNode(url, async () => {});
    node.#start = now ?? new Date(new Date().setUTCMilliseconds(0));
    await node.reset().catch((error) => {
      if (error instanceof UnavailableError) {
        throw new ScheduledDbError(`No test node answers at ${url}; start one with scheduled-db dev`, { cause: error });
      }
      throw error instanceof ApiError && [401, 404].includes(error.status)
        ? new ScheduledDbError(`${url} is not a test node; start one with scheduled-db dev`, { cause: error })
        : error;
    });
    return node;
  }

  /** Starts a worker that stops when the node is reset or stopped, and waits until the node knows it. */
  work(handlers: readonly TaskHandler[], options?: WorkerOptions): Promise<Worker>;
  work(queue: string, handlers: Record<string, Handler>, options?: WorkerOptions): Promise<Worker>;
  work<T extends object>(queue: string, handlers: T & HandlerMethods<T>, options?: WorkerOptions): Promise<Worker>;
  async work(first: string | readonly TaskHandler[], second: object = {}, third?: WorkerOptions): Promise<Worker> {
    const worker =
      typeof first === 'object'
        ? this.client.work(first, { shutdownTimeoutMs: 0, ...second })
        : this.client.work(first, second, { shutdownTimeoutMs: 0, ...third });
    this.#workers.push(worker);
    await worker.ready;
    return worker;
  }

  /** Advances the clock by a duration, such as `30d`, and waits until everything that became due has run. */
  advance(duration: string, options?: AdvanceOptions): Promise<Advanced> {
    return this.#move({ advance: duration }, options);
  }

  /** Advances the clock to a later time, and waits until everything that became due has run. */
  advanceTo(time: Date | string, options?: AdvanceOptions): Promise<Advanced> {
    return this.#move({ now: time }, options);
  }

  async now(): Promise<Date> {
    return new Date((await this.client.request<{ now: string }>('GET', '/test/clock')).now);
  }

  /** Deletes all data, and sets the clock to `now` or to its initial time. */
  async reset(now?: Date | string): Promise<void> {
    await this.#stopWorkers();
    await this.client.request('POST', '/test/reset', {
      body: { now: now ?? this.#start },
      repeatable: true,
      timeoutMs: START_TIMEOUT_MS,
    });
  }

  /** Stops the node, which deletes its data. */
  async stop(): Promise<void> {
    await this.#stopWorkers();
    await this.#stop();
  }

  /** Calls `stop` at the end of an `await using` block. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  async #stopWorkers(): Promise<void> {
    await Promise.all(this.#workers.splice(0).map((worker) => worker.stop()));
  }

  async #move(target: object, { outage, maxCalls }: AdvanceOptions = {}): Promise<Advanced> {
    const request = { body: { ...target, outage, max_calls: maxCalls }, timeoutMs: ADVANCE_TIMEOUT_MS };
    const { now, calls } = await this.client.request<{ now: string; calls: number }>('POST', '/test/clock', request);
    return { now: new Date(now), calls };
  }
}

/** Returns the URL that the node prints when it is ready. */
function ready(child: ChildProcessWithoutNullStreams, program: string): Promise<string> {
  let log = '';
  child.stderr.setEncoding('utf8').on('data', (text) => {
    log = (log + text).slice(-KEPT_LOG_CHARACTERS);
  });
  return new Promise((resolve, reject) => {
    const fail = (reason: string) => {
      clearTimeout(timer);
      child.kill();
      reject(new ScheduledDbError(`${program} dev ${reason}\n${log}`.trim()));
    };
    const timer = setTimeout(() => fail(`wasn't ready after ${START_TIMEOUT_MS / 1000} s`), START_TIMEOUT_MS);
    child.once('error', ({ message }) => fail(`can't be started (${message}); ${REMEDY}`));
    child.once('close', (status) => fail(`exited with status ${status}`));
    createInterface(child.stdout).on('line', (line) => {
      const url = /^\{"url":"([^"]+)"/.exec(line)?.[1];
      if (url) {
        clearTimeout(timer);
        resolve(url);
      }
    });
  });
}
