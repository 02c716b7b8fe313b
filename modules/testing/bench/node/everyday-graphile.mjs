// Graphile Worker on replicated PostgreSQL, behind the interface of everyday-systems.mjs.
import { Logger, makeWorkerUtils, run } from 'graphile-worker';
import pg from 'pg';
import { until } from './everyday-until.mjs';

/** @import { Handler, Payload, System } from './everyday-systems.mjs' */

const JOBS_TABLE = 'graphile_worker._private_jobs';
/** Graphile Worker's default. */
const CONNECTIONS_PER_POOL = 10;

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
  const workers = {
    bench: { task: 'plain', pgPool: openPool(urls[0]) },
    backlog: { task: 'backlog', pgPool: openPool(urls[0]) },
  };
  await untilTrue(admin, `(SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'quorum') = ${urls.length - 1}`);
  const producer = await makeWorkerUtils({ pgPool: openPool(urls[0]), logger });
  await producer.migrate();

  /** @type {System['work']} */
  async function work(queue, concurrency) {
    const { task, pgPool } = workers[queue];
    const runner = await run({
      taskList: { [task]: (payload) => handle(/** @type {Payload} */ (payload)) },
      preset: { worker: { ...settings, concurrentJobs: concurrency } },
      parsedCronItems: [],
      noHandleSignals: true,
      logger,
      pgPool,
    });
    return () => runner.stop();
  }

  return {
    enqueue: {
      plain: (_, payload) => producer.addJob('plain', payload),
      backlog: (_, payload) => producer.addJob('backlog', payload),
    },
    fill: (payloads) => producer.addJobs(payloads.map((payload) => ({ identifier: 'backlog', payload }))),
    work,
    // Each completion deletes a row, which is visible once a standby has synced it.
    settle: () => untilTrue(admin, `NOT EXISTS (SELECT FROM ${JOBS_TABLE})`),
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
function untilTrue(/** @type {pg.Pool} */ pool, /** @type {string} */ condition) {
  return until(condition, async () => (await pool.query(`SELECT ${condition} AS met`)).rows[0].met);
}
