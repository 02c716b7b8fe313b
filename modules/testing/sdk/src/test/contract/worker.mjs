// The handlers of the contract tests for the TypeScript worker. ContractHandlers describes them.
import { appendFileSync, existsSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { scriptHandler } from './script.mjs';

const sdk = await import(process.argv[2]);
const db = new sdk.ScheduledDb();
const queue = 'typescript';
const record = (job, event) => appendFileSync('events', `${job.id} ${job.attempt} ${event}\n`);

const handlers = {
  script: scriptHandler(sdk, queue, record),
  quick: (job) => record(job, 'started'),
  async obey(job) {
    await job.saveCheckpoint('page 3');
    job.log('waiting for the lock');
    record(job, 'started');
    await sleep(300_000, undefined, { signal: job.signal }).finally(() => record(job, 'stopped'));
  },
  async hang(job) {
    record(job, 'started');
    while (!existsSync('release')) {
      await sleep(100);
    }
    throw new Error('released');
  },
  flood(job) {
    for (let i = 1; i <= 500; i++) {
      job.log(i);
    }
    console.log('x'.repeat(1 << 20));
    throw new Error(`FATAL: disk full${' '.repeat(1 << 20)}`);
  },
  async await() {
    await db.executions.wait(await db.jobs.trigger(`${queue}-awaited`));
  },
  health: () => `abandonedHandlers=${worker.abandonedHandlers.length}`,
  async saturate(job) {
    for (let i = 0; i < 70; i++) {
      db.jobs.get('stall', { timeoutMs: 300_000 }).catch(() => {});
    }
    await handlers.obey(job);
  },
  async create() {
    const calls = Array.from({ length: 60 }, (_, i) => {
      const job = { id: `${queue}-ordered-${i}`, delay: '0s', queue, handler: 'quick', concurrency_key: 'k' };
      if (i === 45) {
        return db.jobs.put(job.id, job);
      }
      return i === 50 ? db.jobs.createMany([job]) : db.jobs.create(job);
    });
    await Promise.all(calls);
  },
};

const worker = db.work(queue, handlers, { concurrency: 4, shutdownTimeoutMs: 0 });
process.once('SIGTERM', () => worker.stop().then(() => process.exit()));
