import assert from 'node:assert/strict';
import { once } from 'node:events';
import { Agent } from 'node:http';
import type { AgentOptions } from 'node:https';
import { type AddressInfo, createServer } from 'node:net';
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

it('silent idle connections to the only URL are all replaced after one timeout', async (t) => {
  const silent = new Set<unknown>();
  const methods: unknown[] = [];
  const url = await serve(t, ({ method, socket, url: path }, response) => {
    methods.push(method);
    if (method === 'GET' && path === '/jobs') {
      silent.add(socket);
    }
    if (method === 'GET' || !silent.has(socket)) {
      response.end('{}');
    }
  });
  const db = new ScheduledDb(url);
  await Promise.all(Array.from({ length: 5 }, () => db.request('GET', '/jobs')));
  for (let i = 0; i < 3; i++) {
    await db.jobs.enqueue({ queue: 'q', handler: 'run' }, { timeoutMs: 1500 });
  }
  assert.deepEqual([silent.size, methods.length], [5, 5 + 1 + 1 + 3]);
});

it("the application's own long poll gets its whole time limit", async (t) => {
  const url = await serve(t, () => {});
  const poll = new ScheduledDb(url).request('GET', '/jobs', { query: { wait: '1s' }, timeoutMs: 300 });
  await assert.rejects(poll, /no response within (29\d|300) ms/);
});

it('a TLS handshake that was closed is retried, even for a request that is not repeatable', async (t) => {
  let connections = 0;
  const abort = new AbortController();
  const balancer = createServer((socket) => {
    socket.destroy();
    if (++connections === 3) {
      abort.abort(new Error('tried three times'));
    }
  }).listen(0, '127.0.0.1');
  await once(balancer, 'listening');
  t.after(() => balancer.close());
  const db = new ScheduledDb(`https://127.0.0.1:${(balancer.address() as AddressInfo).port}`);
  await assert.rejects(db.request('POST', '/jobs', { signal: abort.signal }), /tried three times/);
});

it('warnings are separated even if they share a header', async (t) => {
  const warning = ['299 - "a, \\"b\\"", 299 - "c"', '299 - "d"'];
  const url = await serve(t, (_, response) => response.setHeader('warning', warning).end('{}'));
  const warnings: string[] = [];
  await new ScheduledDb({ url, onWarning: (each) => warnings.push(each) }).request('GET', '/jobs');
  assert.deepEqual(warnings, ['a, "b"', 'c', 'd']);
});
