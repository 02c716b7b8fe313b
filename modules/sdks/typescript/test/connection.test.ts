import assert from 'node:assert/strict';
import { Agent } from 'node:http';
import type { AgentOptions } from 'node:https';
import { json } from 'node:stream/consumers';
import { it } from 'node:test';
import { ScheduledDb, UnavailableError } from '../src/index.js';
import { serve } from './support/servers.js';
import { block } from './support/until.js';

it('a blocked event loop is not taken for an unavailable node', async (t) => {
  const url = await serve(t, (_, response) => response.end('7'));
  const response = new ScheduledDb({ url, timeoutMs: 1000 }).request('POST', '/jobs');
  block(1200);
  assert.equal(await response, 7);
});

it('requests that wait for a connection to a working node do not time out', async (t) => {
  const url = await serve(t, ({ headers }, response) => setTimeout(() => response.end(headers['x-team']), 50));
  const createAgent = (options: AgentOptions) => new Agent({ ...options, maxSockets: 1 });
  const db = new ScheduledDb({ url, timeoutMs: 1500, createAgent, headers: { 'X-Team': '7' } });
  const responses = Promise.all(Array.from({ length: 40 }, () => db.request('GET', '/jobs')));
  await assert.rejects(db.request('GET', '/jobs', { timeoutMs: 50 }), /no free connection/);
  assert.deepEqual(await responses, Array(40).fill(7));
});

it('creates with one key stay in order when they are resent singly or aborted', async (t) => {
  const stored: unknown[] = [];
  const url = await serve(t, async (request, response) => {
    if (request.url === '/jobs') {
      stored.push(((await json(request)) as { payload: number }).payload);
    }
    response.writeHead(request.url === '/jobs' ? 201 : 403).end('{}');
  });
  const { jobs } = new ScheduledDb(url);
  const abort = new AbortController();
  const aborted = assert.rejects(jobs.create({ concurrency_key: 'k' }, { signal: abort.signal }));
  const numbers = [...Array(40).keys()];
  const created = numbers.map((payload) => jobs.create({ concurrency_key: 'k', payload }));
  abort.abort();
  await Promise.all([aborted, ...created]);
  assert.deepEqual(stored, numbers);
});

it('the time limits of one key do not add up during an outage', async (t) => {
  let requests = 0;
  const { jobs } = new ScheduledDb({ url: await serve(t, () => requests++), timeoutMs: 200 });
  await Promise.all(
    Array.from({ length: 100 }, () => assert.rejects(jobs.put('a', { concurrency_key: 'k' }), UnavailableError)),
  );
  assert.ok(requests < 50, `${requests} requests`);
});
