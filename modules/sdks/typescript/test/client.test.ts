import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import * as sdk from '../src/index.js';
import { ScheduledDb } from '../src/index.js';
import { TestNode } from '../src/testing.js';
import { SDK_OPERATIONS } from './support/schema-types.js';
import { closedUrl, firstOnly, proxy, receiver, START, suiteNode } from './support/servers.js';

const LATER = { delay: '1h' };
const WORK = { queue: 'mail', handler: 'send' };

describe('ScheduledDb', () => {
  const node = suiteNode();
  const stored = async () => (await node().client.jobs.list().toArray()).length;

  it('every method calls a documented operation and gets the documented response', async (t) => {
    const { url, exchanges } = await proxy(t, node().url);
    const hook = await receiver(t, () => 500);
    const db = new ScheduledDb(url);
    for (const [resources, put] of [
      [db.queues, () => db.queues.put('a', { concurrency: 2 })],
      [db.calendars, () => db.calendars.put('a', { dates: ['2030-12-25'] })],
      [db.secrets, () => db.secrets.put('a', { value: 'hidden' })],
    ] as const) {
      await put();
      assert.equal((await resources.get('a')).name, 'a');
      assert.equal((await resources.list().toArray()).length, 1);
      await resources.delete('a');
    }
    await db.queues.put('mail', {});
    assert.equal((await db.queues.pause('mail', { reason: 'test' })).paused, true);
    assert.equal((await db.queues.resume('mail')).paused, false);
    const unwanted = await db.jobs.create({ delay: '0s', queue: 'mail', handler: 'send' });
    assert.equal(await db.queues.empty('mail', { dry_run: true }), 1);
    assert.equal(await db.queues.empty('mail', { handler: 'send' }, { reason: 'batch 7' }), 1);
    assert.equal((await db.executions.errors({ status: ['cancelled'] })).groups[0]?.pattern, 'batch *');
    assert.equal((await db.executions.redeliverAll({ status: ['cancelled'], handler: 'send' })).left, 1);
    assert.equal((await db.executions.retryAll({ handler: 'send' })).taken, 0);
    await db.jobs.delete(unwanted.id);
    await db.jobs.create({ id: 'asked', delay: '0s', queue: 'mail', handler: 'ask' });
    await node().advance('0s');
    assert.equal((await db.jobs.sendEvent('asked', 'answer', 1)).applied, true);
    assert.equal((await db.executions.sendEvent({ job_id: 'asked', scheduled_at: START }, 'answer', 2)).value, 1);
    await db.jobs.delete('asked');

    const hourly = { cron_expression: '0 * * * *', webhook_url: hook.url };
    assert.equal((await db.jobs.preview(hourly)).next[0], '2030-01-01T01:00:00.000Z');
    await db.jobs.create({ id: 'a', ...hourly });
    await db.jobs.put('a', { ...hourly, retry: { max_attempts: 2, initial_backoff: '5m', jitter: false } });
    assert.equal((await db.jobs.update('a', { name: 'Hourly' }, { ifRevision: 2 })).name, 'Hourly');
    assert.equal((await db.jobs.next('a', { count: 2 })).next.length, 2);
    assert.equal((await db.jobs.pause('a', { until: '2h' })).paused, true);
    assert.equal((await db.jobs.resume('a')).paused, false);
    assert.equal((await db.jobs.acknowledge('a')).health?.status, 'healthy');
    const run = await db.jobs.trigger('a');
    await node().advance('1s');
    const outcome = db.executions.wait(run);
    assert.deepEqual(await db.executions.steps(run), []);
    assert.equal((await db.executions.get(run)).outcome, undefined);
    await db.jobs.retry('a');
    await node().advance('1s');
    assert.equal((await outcome).attempts.length, 2);
    assert.equal((await db.jobs.executions('a').toArray())[0]?.outcome, 'failed');
    assert.equal((await db.executions.list({ job: 'a', from: new Date(START) }).toArray()).length, 1);
    assert.equal((await db.executions.redeliver(run)).execution_id, run.execution_id);
    await assert.rejects(db.executions.get('a'), /not an execution ID/);
    await node().advance('1s');
    assert.equal((await db.executions.cancel(run)).outcome, 'cancelled');
    assert.deepEqual(await db.leases.list().toArray(), []);
    assert.equal((await db.jobs.backfill('a', { from: new Date('2029-12-31T23:00:00Z'), to: START })).taken, 1);
    assert.equal((await db.jobs.explain('a', { at: START })).job_id, 'a');
    assert.equal((await db.jobs.graph('a')).jobs.length, 1);
    assert.equal((await db.jobs.createMany([LATER, { delay: 'soon' }])).refused, 1);
    assert.equal((await db.jobs.bulk({ action: 'pause' }, { type: 'one_time' })).done, 1);
    assert.equal((await db.jobs.list({ status: ['paused'] }).toArray()).length, 1);
    await db.jobs.cancel('a');
    await db.jobs.delete('a');
    assert.equal(await db.jobs.find('a'), undefined);
    assert.deepEqual((await db.signingKeys()).keys, []);

    assert.deepEqual(new Set(exchanges.map(({ operationId }) => operationId)), new Set(SDK_OPERATIONS));
  });

  it('an execution is addressed by its ID, also with a namespace and a dot', async () => {
    await node().client.request('PUT', '/namespaces/team', { body: {} });
    const { jobs, executions } = new ScheduledDb({ url: node().url, namespace: 'team' });
    await jobs.create({ id: 'a.b', manual: true, queue: 'q', handler: 'run' });
    const id = (await jobs.trigger('a.b')).execution_id;
    await node().advance('1s');
    assert.equal((await executions.get(id)).job_id, 'a.b');
    assert.deepEqual(await executions.steps(id), []);
    assert.equal((await executions.sendEvent(id, 'paid')).applied, true);
    assert.equal((await executions.cancel(id)).outcome, 'cancelled');
    assert.equal((await executions.redeliver(id)).execution_id, id);
  });

  it('a listing follows the cursors, and fetches a page only when it is needed', async (t) => {
    const ids = Array.from({ length: 7 }, (_, i) => `job-${i}`);
    await node().client.jobs.createMany(ids.map((id) => ({ id, ...LATER, labels: { owner: 'Ada & Bob+1' } })));
    const { url, exchanges } = await proxy(t, node().url);
    const listing = new ScheduledDb(url).jobs.list({ limit: 3, label: ['owner:Ada & Bob+1'] });
    await listing[Symbol.asyncIterator]().next();
    assert.equal(exchanges.length, 1);
    assert.deepEqual((await listing.toArray()).map(({ id }) => id).sort(), ids);
  });

  it('errors have a class for their status, and name the invalid fields', async () => {
    const { jobs } = node().client;
    await jobs.create({ id: 'a', ...LATER });
    await assert.rejects(jobs.create({ ...LATER, webhook_url: 'example.com' }), (error) => {
      return error instanceof sdk.InvalidRequestError && error.errors[0]?.pointer === '/webhook_url';
    });
    await assert.rejects(jobs.get('b'), sdk.NotFoundError);
    await assert.rejects(jobs.delete('b'), sdk.NotFoundError);
    await assert.rejects(jobs.create({ id: 'a', delay: '2h' }), sdk.ConflictError);
    await assert.rejects(jobs.update('a', { name: 'x' }, { ifRevision: 9 }), sdk.PreconditionFailedError);
  });

  it('input that would address the wrong jobs is rejected', async () => {
    const { jobs } = node().client;
    await jobs.create({ id: 'a', ...LATER });
    for (const id of ['', '..', undefined]) {
      await assert.rejects(jobs.delete(id as string), /not a valid ID/);
    }
    for (const job of [null, undefined, 'send', 7, [], [WORK], new Map(), Promise.resolve(WORK)]) {
      await assert.rejects(jobs.enqueue(job as sdk.JobRequest), /^TypeError: The job is .*; expected one object/);
    }
    await assert.rejects(jobs.delete('a?x'), sdk.ApiError);
    await assert.rejects(jobs.bulk({ action: 'delete' }, { status: ['pending'], label: [] }), /label is an empty list/);
    assert.throws(() => new ScheduledDb('localhost:8080'), /"localhost:8080" is not a node's URL/);
    assert.equal(await stored(), 1);
  });

  it('payloads, namespaces and warnings pass through unchanged', async () => {
    await node().client.request('PUT', '/namespaces/billing', { body: {} });
    const warnings: string[] = [];
    const db = new ScheduledDb({ url: node().url, namespace: 'billing', onWarning: (text) => warnings.push(text) });
    const payload = { order: 1234567890123456789n, text: 'Grüße 😀' };
    await db.jobs.create({ id: 'a', ...LATER, payload, webhook_url: await closedUrl(), signing_secret: 'absent' });
    assert.deepEqual((await db.jobs.get('a')).payload, payload);
    assert.match(warnings.join(), /absent/);
    assert.equal(await stored(), 0);
  });

  it('requests fail over past nodes that are down, unavailable or hung', async (t) => {
    const unavailable = await proxy(t, node().url, () => ({ status: 503, detail: 'no leader' }));
    const hung = await proxy(t, node().url, () => 'hang');
    t.mock.method(Math, 'random', () => 0);
    const db = new ScheduledDb({ url: [await closedUrl(), unavailable.url, hung.url, node().url], timeoutMs: 3000 });
    await db.jobs.create(LATER);
    await db.jobs.create(LATER, { timeoutMs: 60_000 });
    assert.deepEqual([unavailable.exchanges.length, hung.exchanges.length, await stored()], [1, 1, 2]);
  });

  it('a lost response is retried only if the request is safe to repeat', async (t) => {
    const losing = async () => new ScheduledDb((await proxy(t, node().url, firstOnly('lose'))).url).jobs;
    const { id, next_due } = await (await losing()).create(LATER);
    assert.deepEqual([await stored(), next_due], [1, '2030-01-01T01:00:00.000Z']);
    const move = (await losing()).bulk({ action: 'move', by: '1h', ids: [id] });
    await assert.rejects(move, { name: 'UnavailableError', mayHaveBeenApplied: true });
    assert.equal((await node().client.jobs.get(id)).next_due, '2030-01-01T02:00:00.000Z');
    await (await losing()).delete(id);
    assert.equal(await stored(), 0);
  });

  it('enqueue runs a job now unless it has a schedule, and keeps an ID or key of the caller', async () => {
    const { jobs } = node().client;
    const due = async (job: sdk.JobRequest) => (await jobs.get((await jobs.enqueue({ ...WORK, ...job })).id)).timestamp;
    assert.deepEqual(await Promise.all([{}, { manual: false }, LATER, { manual: true }].map(due)), [
      START,
      START,
      '2030-01-01T01:00:00.000Z',
      undefined,
    ]);
    const keyed = () => jobs.enqueue(WORK, { idempotencyKey: 'order-1' });
    assert.deepEqual({ ...(await keyed()), created: false }, await keyed());
    assert.deepEqual(await jobs.enqueue({ id: 'a', ...WORK }), { id: 'a', created: true, duplicate: false });
    await Promise.all([
      assert.rejects(jobs.enqueue({ id: 'a', ...LATER }), sdk.ConflictError),
      assert.rejects(jobs.enqueue({ ...WORK, delay: '' }), sdk.InvalidRequestError),
    ]);
  });

  it('enqueue creates each job once without a key, and reports warnings, if a response is lost', async (t) => {
    const job = { ...LATER, webhook_url: await closedUrl(), signing_secret: 'absent' };
    const ids: string[] = [];
    for (const length of [1, 20]) {
      const { url, exchanges } = await proxy(t, node().url, firstOnly('lose'));
      const warnings: string[] = [];
      const { jobs } = new ScheduledDb({ url, onWarning: (text) => warnings.push(text) });
      ids.push(...(await Promise.all(Array.from({ length }, async () => (await jobs.enqueue(job)).id))));
      assert.deepEqual(
        exchanges.map(({ body }) => body.includes('idempotency_key')),
        [false, false],
      );
      assert.match(warnings.join(), /absent/);
    }
    assert.equal(await stored(), 21);
    assert.deepEqual(ids, [...ids].sort());
    ids.forEach((id) => assert.match(id, /^[\da-f]{8}-[\da-f]{4}-7[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/));
  });

  it('reports whether a job was created or is a duplicate, even if a response is lost', async (t) => {
    const losing = async () => new ScheduledDb((await proxy(t, node().url, firstOnly('lose'))).url).jobs;
    const job = { ...WORK, unique_key: 'sync' };
    const { id, created } = await (await losing()).create({ ...job, ...LATER });
    assert.equal(created, true);
    assert.deepEqual(await (await losing()).enqueue(job), { id, created: false, duplicate: true });
    const jobs = await losing();
    const results = await Promise.all([job, WORK, { ...WORK, id: 'a' }].map((each) => jobs.enqueue(each)));
    assert.deepEqual(
      results.map((each) => each.created),
      [false, true, true],
    );
  });

  it('enqueue uses a key if its retries can outlast the job', async (t) => {
    const { url, exchanges } = await proxy(t, node().url);
    const { jobs } = new ScheduledDb({ url, timeoutMs: 61_000 });
    await Promise.all([jobs.enqueue(WORK), jobs.enqueue(WORK)]);
    assert.match(exchanges[0]?.body ?? '', /idempotency_key/);
  });

  it('enqueue and create keep their own results and their common order for a concurrency key', async () => {
    const { jobs } = node().client;
    const job = { ...WORK, ...LATER, concurrency_key: 'k' };
    const results = await Promise.all(
      Array.from({ length: 30 }, (_, i) => (i % 3 ? jobs.enqueue(job) : jobs.create(job))),
    );
    results.forEach((result, i) => assert.equal('handler' in result, i % 3 === 0));
    assert.deepEqual(
      (await jobs.list().toArray()).map(({ id }) => id),
      results.map(({ id }) => id),
    );
  });

  it('a replacement or an update whose response is lost takes effect once', async (t) => {
    const losing = async () => new ScheduledDb((await proxy(t, node().url, firstOnly('lose'))).url).jobs;
    const { id } = await node().client.jobs.create(LATER);
    const replaced = await (await losing()).put(id, { ...LATER, delay: '2h' }, { ifRevision: 1 });
    const updated = await (await losing()).update(id, { delay: '3h' }, { ifRevision: 2 });
    assert.deepEqual([replaced.revision, updated.revision, updated.next_due], [2, 3, '2030-01-01T03:00:00.000Z']);
  });

  it('a quota is waited out, or reported when the time limit ends', async (t) => {
    const quota = { status: 429, detail: 'create_rate' };
    await new ScheduledDb((await proxy(t, node().url, firstOnly(quota))).url).jobs.create(LATER);
    const db = new ScheduledDb((await proxy(t, node().url, () => quota)).url);
    await assert.rejects(db.jobs.create(LATER, { timeoutMs: 1000 }), sdk.QuotaError);
  });

  it('without any node, the error names each node and says that nothing was applied', async () => {
    const url = await closedUrl();
    await assert.rejects(new ScheduledDb({ url, timeoutMs: 200 }).jobs.create(LATER), (error) => {
      return error instanceof sdk.UnavailableError && !error.mayHaveBeenApplied && url in error.nodes;
    });
  });

  it('a signal aborts a request in flight', async (t) => {
    const controller = new AbortController();
    const { url } = await proxy(t, node().url, () => {
      controller.abort(new Error('enough'));
      return 'hang';
    });
    await assert.rejects(new ScheduledDb(url).jobs.get('a', { signal: controller.signal }), /enough/);
  });

  it('concurrent creates share one request, and each keeps its result, error and key', async (t) => {
    const { url, exchanges } = await proxy(t, node().url);
    const { jobs } = new ScheduledDb(url);
    const earlier = await jobs.create(LATER, { idempotencyKey: 'order-1' });
    const [repeat, invalid, aborted, ...others] = await Promise.allSettled([
      jobs.create(LATER, { idempotencyKey: 'order-1' }),
      jobs.create({ delay: 'soon' }),
      jobs.create(LATER, { signal: AbortSignal.abort() }),
      ...Array.from({ length: 20 }, (_, payload) => jobs.create({ ...LATER, payload })),
    ]);
    assert.deepEqual(repeat, { status: 'fulfilled', value: earlier });
    assert.equal(invalid?.status === 'rejected' && invalid.reason.errors[0].pointer, '/delay');
    assert.equal(aborted?.status, 'rejected');
    others.forEach((result, index) => assert.equal(result.status === 'fulfilled' && result.value.payload, index));
    assert.deepEqual(
      exchanges.map(({ operationId }) => operationId),
      ['createJob', 'createJobs', 'createJob'],
    );
    assert.equal(await stored(), 21);
  });

  it('many concurrent creates are sent as two batches', async (t) => {
    const { url, exchanges } = await proxy(t, node().url);
    const { jobs } = new ScheduledDb(url);
    await Promise.all(Array.from({ length: 64 }, () => jobs.create(LATER)));
    assert.deepEqual([exchanges.length, await stored()], [2, 64]);
  });

  it('a batch whose response is lost creates each job once', async (t) => {
    const { jobs } = new ScheduledDb((await proxy(t, node().url, firstOnly('lose'))).url);
    const created = await Promise.all(Array.from({ length: 600 }, () => jobs.create(LATER)));
    assert.deepEqual([new Set(created.map(({ id }) => id)).size, await stored()], [600, 600]);
  });

  it('a rejection has a code', async () => {
    const { jobs } = node().client;
    await jobs.create({ id: 'a', ...LATER });
    await assert.rejects(jobs.get('b'), { code: 'job_not_found' });
    await assert.rejects(jobs.create({ id: 'a', delay: '2h' }), { code: 'job_exists' });
    await assert.rejects(jobs.create({ delay: 'soon' }), { code: 'invalid_request' });
  });

  it('a test node advances its clock, also through an outage', async (t) => {
    const hook = await receiver(t);
    await node().client.jobs.create({ interval: '1h', webhook_url: hook.url });
    assert.deepEqual(await node().advance('24h'), { now: new Date('2030-01-02T00:00:00Z'), calls: 24 });
    assert.equal((await node().advanceTo(new Date('2030-01-02T05:30:00Z'), { outage: true })).calls, 1);
    assert.deepEqual(await node().now(), new Date('2030-01-02T05:30:00Z'));
  });

  it('a test node that fails to start says why', async () => {
    await assert.rejects(TestNode.start({ program: './absent' }), /install it, or set SCHEDULED_DB/);
    await assert.rejects(TestNode.start({ now: 'yesterday' }), /exited with status 64.*yesterday/s);
  });
});
