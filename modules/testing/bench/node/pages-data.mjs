// Creates the jobs, history and failures that `scripts/bench pages` displays.
import { randomUUID } from 'node:crypto';
import { setTimeout } from 'node:timers/promises';

const BATCH = 2_000;
const MAX_RETRIES = 60;
const QUEUES = ['mail', 'billing', 'exports', 'media', 'sync'];
const WORKERS = 20;
const RUNS_PER_SCHEDULE = 5;
const RECENT_JOBS = 20_000;
const QUICK_RETRY = { max_attempts: 3, initial_backoff: '1s', max_backoff: '1s' };

/** @typedef {{token: string}} Lease */

/** @type {(i: number) => {queue: string, handler: string, payload: object}} */
const workOf = (i) => ({
  queue: QUEUES[i % QUEUES.length],
  handler: `${QUEUES[i % QUEUES.length]}-${i % 2 ? 'send' : 'prepare'}`,
  payload: { order: `ORD-${i}`, customer: i % 5_000 },
});

export class Dataset {
  #url;
  #polls = 0;
  #reports = 0;

  /** @param {string} url */
  constructor(url) {
    this.#url = url;
  }

  /** @type {(path: string, body?: unknown) => Promise<any>} sends a GET, or a POST if there is a body */
  async request(path, body) {
    const key = path.startsWith('/jobs/batch') && { 'Idempotency-Key': randomUUID() };
    const post = {
      method: 'POST',
      headers: { 'Content-Type': 'application/json', ...key },
      body: JSON.stringify(body),
    };
    let response = await fetch(this.#url + path, body ? post : {});
    // On a busy machine, a write can time out.
    for (let retries = 0; body && response.status === 503 && retries < MAX_RETRIES; retries++) {
      await setTimeout(5_000);
      response = await fetch(this.#url + path, post);
    }
    if (!response.ok) {
      throw new Error(`${path} returned ${response.status}: ${await response.text()}`);
    }
    return response.json();
  }

  /**
   * Of the jobs, 25% have finished, 5% wait for a worker, 0.2% are retrying, and the rest are due in a month or later.
   * @type {(jobs: number, schedules: number) => Promise<void>}
   */
  async fill(jobs, schedules) {
    await this.#create(schedules, (i) => ({
      id: `schedule-${i}`,
      cron_expression: `${i % 60} ${i % 24} * * *`,
      ...workOf(i),
      retry: QUICK_RETRY,
    }));
    for (let run = 0; run < RUNS_PER_SCHEDULE; run++) {
      for (let cursor = ''; cursor !== undefined;) {
        const path = `/jobs/bulk?type=recurring${cursor && `&cursor=${cursor}`}`;
        cursor = (await this.request(path, { action: 'trigger' })).next_cursor;
      }
      await this.#drain();
    }
    await this.#run(jobs * 0.25);
    const retry = { initial_backoff: '1d', max_backoff: '1d' };
    await this.#create(jobs * 0.002, (i) => ({ delay: '0s', ...workOf(i), retry }));
    await this.#drain('The CRM responded with status code 503');
    await this.#create(jobs * 0.05, (i) => ({ delay: '0s', ...workOf(i), queue: 'imports', handler: 'import-row' }));
    await this.#create(jobs * 0.698, (i) => ({ delay: `${43_200 + (i % 86_400)}m`, ...workOf(i) }));
  }

  /** @param {number} jobs gives a reused data directory attempts in the last hour */
  addRecentWork(jobs) {
    return this.#run(Math.min(RECENT_JOBS, jobs / 50));
  }

  /** Lets every worker poll, so that it counts as connected. */
  async connectWorkers() {
    for (let i = 0; i < WORKERS; i++) {
      await this.#work();
    }
  }

  /** @param {number} count */
  async #run(count) {
    await this.#create(count, (i) => ({ delay: '0s', ...workOf(i), retry: QUICK_RETRY }));
    await this.#drain();
  }

  /** @type {(count: number, jobOf: (i: number) => object) => Promise<void>} */
  async #create(count, jobOf) {
    for (let first = 0; first < Math.round(count); first += BATCH) {
      const length = Math.min(BATCH, Math.round(count) - first);
      await this.request(
        '/jobs/batch?atomic=true',
        Array.from({ length }, (_, i) => jobOf(first + i)),
      );
    }
  }

  /** @param {string} [outage] the error of every attempt */
  async #drain(outage) {
    while ((await this.#work(outage)) > 0 || (await this.#work(outage, '2s')) > 0);
  }

  /** @type {(outage?: string, wait?: string) => Promise<number>} the next worker polls each queue once, and reports */
  async #work(outage, wait = '0s') {
    const worker = `pod-${this.#polls++ % WORKERS}`;
    const counts = await Promise.all(
      QUEUES.map(async (queue) => {
        const poll = { worker, wait, max: 100, handlers: [`${queue}-send`, `${queue}-prepare`] };
        /** @type {{leases: Lease[]}} */
        const { leases } = await this.request(`/queues/${queue}/leases`, poll);
        const reports = leases.map(({ token }) => ({
          token,
          ...(outage ? { action: 'fail', error: outage } : this.#reportOf(worker)),
        }));
        if (reports.length > 0) {
          await this.request('/leases/batch', { reports });
        }
        return leases.length;
      }),
    );
    return counts.reduce((sum, count) => sum + count);
  }

  /** @param {string} worker one of them fails half of its attempts, and 1% of all attempts fail permanently */
  #reportOf(worker) {
    const i = this.#reports++;
    if (i % 101 === 0) {
      return { action: 'fail', final: true, error: `ValidationError: order ORD-${i} has no address` };
    }
    return worker === 'pod-7' && i % 2 === 0
      ? { action: 'fail', error: 'Error: connect ECONNREFUSED db.internal:5432' }
      : { action: 'complete' };
  }
}
