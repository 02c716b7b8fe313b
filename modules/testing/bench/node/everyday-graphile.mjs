// Graphile Worker on replicated PostgreSQL, behind the interface of everyday-systems.mjs.
import { setTimeout as sleep } from 'node:timers/promises';
import { Logger, makeWorkerUtils, run } from 'graphile-worker';
import pg from 'pg';

/** @import { Handler, Payload, Stop, System } from './everyday-systems.mjs' */

const JOBS_TABLE = 'graphile_worker._private_jobs';
/** Graphile Worker's default. */
const CONNECTIONS_PER_POOL = 10;
const CHECK_INTERVAL_MS = 2;
const CHECK_TIMEOUT_MS = 60_000;

/** The default logger writes a line for each job to standard output, which carries the driver's responses. */
const logger = new Logger(() => (level, message) => {
  if (level === 'error') {
    console.error(message);
  }
});

/** @type {(urls: string[], handle: Handler) => Promise<System>} */
export const defaultGraphileWorker = (urls, handle) => graphileWorker(urls, handle, {});

/**
 * A delay of 0 batches the completions of about a millisecond. A longer one would add to the time of each drain.
 *
 * @type {typeof defaultGraphileWorker}
 */
export const batchedGraphileWorker = (urls, handle) =>
  graphileWorker(urls, handle, { localQueue: { size: 500 }, completeJobBatchDelay: 0, failJobBatchDelay: 0 });

/**
 * @param {string[]} urls the primary, then its standbys
 * @param {Handler} handle
 * @param {GraphileConfig.WorkerOptions} settings
 * @returns {Promise<System>}
 */
async function graphileWorker(urls, handle, settings) {
  const admin = openPool(urls[0]);
  const workerPools = urls.map(() => openPool(urls[0]));
  await until(admin, `(SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'quorum') = ${urls.length - 1}`);
  const producer = await makeWorkerUtils({ pgPool: openPool(urls[0]), logger });
  await producer.migrate();

  /** @type {(pools: pg.Pool[], task: string, concurrency: number) => Promise<Stop>} */
  async function startWorkers(pools, task, concurrency) {
    /** @type {import('graphile-worker').RunnerOptions} */
    const options = {
      taskList: { [task]: async (payload) => handle(/** @type {Payload} */ (payload)) },
      preset: { worker: { ...settings, concurrentJobs: concurrency } },
      parsedCronItems: [],
      noHandleSignals: true,
      logger,
    };
    const runners = await Promise.all(pools.map((pgPool) => run({ ...options, pgPool })));
    return async () => {
      // `stop` doesn't await unbatched completions. Each deletes a row, which is visible once a standby has synced it.
      await until(admin, `NOT EXISTS (SELECT FROM ${JOBS_TABLE})`);
      await Promise.all(runners.map((runner) => runner.stop()));
    };
  }

  return {
    enqueue: {
      plain: (_, payload) => producer.addJob('plain', payload),
      backlog: (_, payload) => producer.addJob('backlog', payload),
    },
    work: (concurrency) => startWorkers(workerPools, 'plain', concurrency),
    drain: (concurrency) => startWorkers([workerPools[0]], 'backlog', concurrency),
    vacuum: () => admin.query(`VACUUM ${JOBS_TABLE}`),
    analyze: () => admin.query(`ANALYZE ${JOBS_TABLE}, graphile_worker._private_job_queues`),
  };
}

/** Returns a pool that keeps its connections between turns, because each new one starts a PostgreSQL process. */
function openPool(/** @type {string} */ connectionString) {
  return new pg.Pool({ connectionString, max: CONNECTIONS_PER_POOL, idleTimeoutMillis: 0 })
    .on('error', console.error)
    .on('connect', (client) => client.on('error', console.error));
}

/** Waits until an SQL condition is true. */
async function until(/** @type {pg.Pool} */ pool, /** @type {string} */ condition) {
  const deadline = performance.now() + CHECK_TIMEOUT_MS;
  while (!(await pool.query(`SELECT ${condition} AS met`)).rows[0].met) {
    if (performance.now() > deadline) {
      throw new Error(`${condition} is still false after ${CHECK_TIMEOUT_MS} ms`);
    }
    await sleep(CHECK_INTERVAL_MS);
  }
}
