// Runs the handlers of the patterns for resumable jobs against services that fail. The test of the manual imports it.

import assert from 'node:assert/strict';
import { after, before, beforeEach, describe, it } from 'node:test';
import { type Handler, JobFailure } from '../../src/index.js';
import { TestNode } from '../../src/testing.js';
import { exportedHandlers } from './guide-examples.js';

const unavailable = (times: number) => Array.from({ length: times }, () => new Error('503'));

describe('the patterns for resumable jobs', () => {
  let node: TestNode;
  let handlers: Record<string, Handler>;
  /** The calls of the services, with a `!` for each that failed. */
  let calls: string[];
  /** What the next calls of each service throw. */
  let errors: Record<string, Error[]>;

  const call = async (name: string) => {
    const error = errors[name]?.shift();
    calls.push(error ? `${name}!` : name);
    if (error) throw error;
    return name;
  };
  const service = new Proxy({}, { get: (_, name: string) => () => call(name) });

  before(async () => {
    Object.assign(globalThis, { trips: service, sandboxes: service });
    Object.assign(globalThis, { account: service, importRecord: call });
    [node, handlers] = await Promise.all([TestNode.start(), exportedHandlers('resumable-patterns')]);
  });
  beforeEach(() => {
    [calls, errors] = [[], {}];
    return node.reset();
  });
  after(() => node.stop());

  const work = () => node.work('q', handlers, { onError: () => {} });
  const send = (name: string) => node.client.jobs.sendEvent('job', name, null);

  async function start(handler: string, payload: string[] | null = null) {
    const worker = await work();
    await node.client.jobs.create({ id: 'job', delay: '0s', queue: 'q', handler, payload });
    await node.advance('1s');
    return worker;
  }

  /** Lets the job end, and returns its status and the calls that it has made. */
  async function finish(): Promise<string> {
    await node.advance('10d');
    return `${(await node.client.jobs.get('job')).status}: ${calls.join(' ')}`;
  }

  async function run(handler: string, failures: typeof errors): Promise<string> {
    errors = failures;
    await start(handler);
    return finish();
  }

  it('skips only the record that keeps failing', async () => {
    errors = { a: unavailable(1), b: unavailable(3) };
    await start('importAll', ['a', 'b', 'c']);
    assert.equal(await finish(), 'completed: a! a b! b! b! c');
    const [execution] = await node.client.executions.list({ job: 'job', status: ['all'] }).toArray();
    const { attempts } = await node.client.executions.get(execution?.execution_id ?? '');
    assert.deepEqual(attempts.at(-1)?.result, [{ id: 'b', reason: '503' }]);
  });

  it('keeps the hotel if the last try gets a flight', async () => {
    const outcome = await run('book', { bookFlight: unavailable(4) });
    assert.equal(outcome, `completed: bookHotel ${'bookFlight! '.repeat(4)}bookFlight`);
  });

  it('repeats a failed undo, and books again only after a restart', async () => {
    const undone = `failed: bookHotel ${'bookFlight! '.repeat(5)}cancelHotel! cancelHotel`;
    assert.equal(await run('book', { bookFlight: unavailable(5), cancelHotel: unavailable(1) }), undone);
    const [execution] = await node.client.executions.list({ job: 'job', status: ['all'] }).toArray();
    await node.client.executions.redeliver(execution?.execution_id ?? '');
    assert.equal(await finish(), undone);
    calls = [];
    await node.client.executions.redeliver(execution?.execution_id ?? '', { restart: true });
    assert.equal(await finish(), 'completed: bookHotel bookFlight');
  });

  it('destroys the sandbox after a failed build', async () => {
    assert.equal(await run('build', { build: unavailable(3) }), 'failed: create build! build! build! destroy');
  });

  it('keeps the sandbox during a backoff and a rate limit', async () => {
    const build = [...unavailable(1), new JobFailure('429', { rateLimited: true })];
    assert.equal(await run('build', { build }), 'completed: create build! build! build destroy');
  });

  it('suspends an account after three reminders', async () => {
    assert.equal(await run('collect', {}), 'completed: remind remind remind suspend');
  });

  it('accepts a payment between two rounds', async () => {
    await (await start('collect')).stop();
    await node.advance('36h');
    await send('paid');
    await work();
    assert.equal(await finish(), 'completed: remind');
  });
});
