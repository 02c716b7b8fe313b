// What a worker reports when an error ends its process.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { it } from 'node:test';
import { START, suiteNode } from './support/servers.js';

const INDEX = JSON.stringify(new URL('../src/index.js', import.meta.url));
const FORGOTTEN_AWAIT = `Promise.reject(new Error('the mail server refused'))`;
const node = suiteNode();

/** Runs two jobs in another process, where the second one runs `mistake`, and returns their first attempts. */
async function crash(mistake: string, setup = '') {
  const ids = ['neighbor', 'culprit'];
  for (const id of ids) {
    await node().client.jobs.create({ id, delay: '0s', queue: 'q', handler: 'run' });
  }
  const script = `
    import { ScheduledDb } from ${INDEX};
    ${setup};
    let started = 0;
    const run = async (job) => {
      job.log('started');
      if (++started === 2) ${mistake};
      await new Promise(() => {});
    };
    new ScheduledDb('${node().url}').work('q', { run });`;
  const { code, stderr } = await new Promise<{ code: unknown; stderr: string }>((resolve) =>
    execFile(process.execPath, ['--input-type=module', '--eval', script], { timeout: 60_000 }, (error, _, stderr) =>
      resolve({ code: error?.code ?? 0, stderr }),
    ),
  );
  await node().advance('2m');
  const executions = await Promise.all(
    ids.map((job_id) => node().client.executions.get({ job_id, scheduled_at: START })),
  );
  return { code, stderr, attempts: executions.map(({ attempts }) => attempts[0]) };
}

it('an unhandled rejection ends the process as usual, and every running attempt shows it', async () => {
  const { code, stderr, attempts } = await crash(FORGOTTEN_AWAIT);
  assert.equal(code, 1);
  assert.match(stderr, /Error: the mail server refused\n +at /);
  for (const attempt of attempts) {
    assert.equal(attempt?.error_type, 'lease_expired');
    assert.equal(attempt?.error_message, 'the process crashed: Error: the mail server refused');
    assert.match(attempt?.stack_trace?.[1] ?? '', /at .*run /);
    assert.deepEqual(attempt?.log, ['started']);
  }
});

it("the application's own handler still decides when and how the process exits", async () => {
  const { code, attempts } = await crash(
    `setImmediate(() => { throw new RangeError('too far'); })`,
    `process.on('uncaughtException', () => setTimeout(() => process.exit(42), 50))`,
  );
  assert.equal(code, 42);
  assert.equal(attempts[0]?.error_message, 'the process crashed: RangeError: too far');
});

it('an exit without a known error shows its code', async () => {
  const { attempts } = await crash(FORGOTTEN_AWAIT, `process.on('unhandledRejection', () => process.exit(3))`);
  assert.equal(attempts[0]?.error_message, 'the process crashed: exit code 3');
});

it('a killed worker reports nothing, so the server suggests a crash', async () => {
  const { attempts } = await crash(`process.kill(process.pid, 'SIGKILL')`);
  assert.match(attempts[0]?.error_message ?? '', /^no heartbeat .*; the worker probably crashed, so check its log$/);
});

it('a stopped worker leaves no listener behind', async () => {
  const listeners = () => [process.listenerCount('exit'), process.listenerCount('uncaughtExceptionMonitor')];
  const before = listeners();
  await node()
    .client.work('q', { run() {} })
    .stop();
  assert.deepEqual(listeners(), before);
});
