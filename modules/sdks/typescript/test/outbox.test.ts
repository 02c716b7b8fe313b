import assert from 'node:assert/strict';
import { type ChildProcessWithoutNullStreams, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { performance } from 'node:perf_hooks';
import { after, before, describe, it } from 'node:test';
import { trace } from '@opentelemetry/api';
import { NodeTracerProvider } from '@opentelemetry/sdk-trace-node';
import pg from 'pg';
import { z } from 'zod';
import { defineTask, NotFoundError, type OutboxStatement, outbox, ScheduledDb, ValidationError } from '../src/index.js';
import { TestNode } from '../src/testing.js';
import { PACKAGE } from './support/openapi.js';
import { missingPostgres, startPostgres } from './support/postgres.js';
import { serve } from './support/servers.js';
import { until } from './support/until.js';

const PROGRAM = process.env.SCHEDULED_DB ?? 'scheduled-db';
const HOUR_MS = 3_600_000;

const echo = defineTask<unknown, unknown>({ name: 'echo', queue: 'q', defaults: { priority: 7 } });
const sync = defineTask({ name: 'sync', queue: 'idle', payload: z.number(), uniqueKey: (user) => user });

new NodeTracerProvider().register();

describe('a statement for the outbox', () => {
  it('is not built for a mistake, so that the transaction stays usable', () => {
    // @ts-expect-error
    assert.throws(() => outbox.enqueue(sync, '7'), ValidationError);
    // @ts-expect-error
    assert.throws(() => outbox.replace(echo, 1, {}), /id is undefined/);
    // @ts-expect-error
    assert.throws(() => outbox.enqueue(echo, 1, { idempotencyKey: 'a' }), /idempotencyKey is not an option/);
    // @ts-expect-error
    assert.throws(() => outbox.enqueue(echo, 1, { max_delay: '1h' }), /only in outbox.replace/);
    assert.throws(() => outbox.enqueue(echo, 1, { id: 'a b' }), /id is 'a b'/);
    assert.throws(() => outbox.cancel('..'), /id is '..'/);
    assert.throws(() => outbox.enqueue(echo, 1, { delay: 1, timestamp: new Date() }), /expected only one/);
    assert.throws(() => outbox.enqueue(echo, 'é'.repeat(600_000)), /at most 1048576/);
    assert.throws(() => outbox.enqueue(echo, 'x'.repeat(262_143)), /payload has 262145 bytes/);
    assert.ok(outbox.enqueue(echo, 'x'.repeat(262_142)).id);
    for (const delay of ['', '5', '5M', 'P1M', 'PT', '-1s', '1s1h', '01:30', '9999d', -1]) {
      assert.throws(() => outbox.enqueue(echo, 1, { delay }), /delay is/, String(delay));
    }
  });

  it('gives a handle that tolerates an unknown job for 30 seconds', async (t) => {
    let requests = 0;
    t.mock.method(performance, 'now', () => requests * 10_000);
    const url = await serve(t, (_, response) => {
      requests++;
      const problem = { status: 404, type: '/problems/not-found', code: 'job_not_found', detail: 'no such job' };
      response.writeHead(404, { 'content-type': 'application/problem+json' }).end(JSON.stringify(problem));
    });
    const db = new ScheduledDb({ url, timeoutMs: 60_000 });
    for (const call of [
      () => db.job(echo, outbox.enqueue(echo, 1).id).result(),
      () => db.job(echo, { id: 'of-another-process' }).sendEvent('go'),
      () => db.job(echo, outbox.replace(echo, 1, { id: 'own' }).id).cancel(),
    ]) {
      const earlier = requests;
      await assert.rejects(call, { name: 'NotFoundError', message: /after 30 seconds.*scheduled-db relay status/ });
      assert.equal(requests - earlier, 4);
    }
    await assert.rejects(db.job(echo, 'not-in-the-outbox').result(), NotFoundError);
    assert.equal(requests, 13);
  });
});

describe('the outbox with node-postgres and the relay', { skip: missingPostgres }, () => {
  let node: TestNode;
  let db: ScheduledDb;
  let postgres: Awaited<ReturnType<typeof startPostgres>>;
  let sql: pg.Client;
  let relay: ChildProcessWithoutNullStreams;
  let relayClosed: Promise<unknown>;

  before(async () => {
    // The node's clock stands still, so it starts ahead of the database's.
    node = await TestNode.start({ now: new Date(Date.now() + HOUR_MS / 2) });
    db = node.client;
    postgres = await startPostgres();
    sql = new pg.Client(postgres.url);
    await sql.connect();
    await sql.query(execFileSync(PROGRAM, ['relay', 'schema'], { encoding: 'utf8' }));
    const env = { ...process.env, SCHEDULED_DB_URL: node.url, SCHEDULED_DB_OUTBOX_URL: postgres.url };
    relay = spawn(PROGRAM, ['relay'], { env });
    relayClosed = once(relay, 'close');
    relay.stderr.pipe(process.stderr);
    // Its first message says that it has started.
    await Promise.race([once(relay.stderr, 'data'), relayClosed]);
    await node.work([echo.handler((job) => job.data)]);
  });

  after(async () => {
    relay?.kill();
    await relayClosed;
    await sql?.end();
    await Promise.all([node?.stop(), postgres?.stop()]);
  });

  /** Runs statements in one transaction, and waits until the relay has sent them without a rejection. */
  async function commit(...statements: OutboxStatement[]): Promise<void> {
    await sql.query('BEGIN');
    for (const statement of statements) {
      assert.deepEqual((await sql.query(statement)).rows, [{ id: statement.id }]);
    }
    await sql.query('COMMIT');
    const rows = async () => (await sql.query('SELECT job_id, problem FROM scheduled_db_outbox')).rows;
    await until('the outbox is empty', rows, ({ length }) => length === 0);
  }

  it('runs a committed job with its exact payload, and none that was rolled back', async () => {
    const dropped = outbox.enqueue(echo, 'dropped');
    await sql.query('BEGIN');
    await sql.query(dropped);
    await sql.query('ROLLBACK');
    const payload = { text: "O'Brien $1 \\u0000 \0 😀", large: 2n ** 70n, float: 1e20, a: null };
    const kept = outbox.enqueue(echo, payload);

    const [result] = await Promise.all([db.job(echo, kept).result(), commit(kept)]);

    assert.deepEqual(Object.entries(result as object), Object.entries(payload));
    assert.equal(kept.text, dropped.text);
    assert.equal((await db.jobs.get(kept.id)).priority, 7);
    assert.equal(await db.jobs.find(dropped.id), undefined);
  });

  it("runs the manual's examples in TypeScript and SQL", async () => {
    const examples = (page: string, language: string) =>
      readFileSync(`${PACKAGE}../../../docs/${page}.md`, 'utf8')
        .split('```')
        .flatMap((block) => (block.startsWith(`${language}\n`) ? block.slice(language.length) : []))
        .join('');
    const sdk = new URL('../src/index.js', import.meta.url);
    const program = `${examples('sdks/relay', 'ts').replace("'scheduled-db'", `'${sdk}'`)}await sql.end();`;
    await sql.query('CREATE TABLE orders (id integer)');

    const env = { ...process.env, DATABASE_URL: postgres.url };
    execFileSync('node', ['--input-type=module', '--eval', program], { cwd: PACKAGE, env });
    await sql.query(examples('sdks/relay', 'sql'));
    await sql.query(`${examples('reference/relay', 'sql')} INSERT INTO orders VALUES (8)`);
    await commit();

    const jobs = await db.jobs.list({ queue: 'shop' }).toArray();
    assert.equal(jobs.filter(({ status }) => status !== 'cancelled').length, 2);
    assert.equal((await db.jobs.get('remind-7')).status, 'cancelled');
    assert.equal((await db.jobs.get('remind-8')).payload, 8);
  });

  it('reads each notation of a delay as the server does', async () => {
    const dueAt = async ({ id }: { id: string }) => Date.parse((await db.jobs.get(id)).timestamp ?? '');
    const now = await dueAt(await db.enqueue(echo, 1));
    for (const delay of [1500, '1h30m', '250ms', '1.1h', '2 weeks, 1 day and 5 min', 'P1DT2M', 'P1W', '1.06:00:30']) {
      const expected = (await dueAt(await db.enqueue(echo, 1, { delay }))) - now;
      assert.equal(outbox.enqueue(echo, 1, { delay }).values[1], String(expected / 1000));
    }
    const timestamp = new Date(now + HOUR_MS);
    const [delayed, fixed] = [outbox.enqueue(echo, 1, { delay: '1h' }), outbox.enqueue(echo, 1, { timestamp })];
    const start = Date.now();
    await commit(delayed, fixed);
    const written = (await dueAt(delayed)) - HOUR_MS;
    assert.ok(start <= written && written <= Date.now() + 1, `${start} ${written}`);
    assert.equal(await dueAt(fixed), timestamp.getTime());
  });

  it('ignores a repeated enqueue with an own ID, and replaces and cancels that job', async () => {
    const id = 'reminder:7';
    await commit(outbox.enqueue(echo, 'first', { id, delay: '1d' }));
    const first = await db.jobs.get(id);
    await commit(outbox.enqueue(echo, 'first', { id, delay: '1d' }));
    assert.deepEqual(await db.jobs.get(id), first);

    await commit(outbox.replace(echo, 'second', { id, delay: '2d' }));
    assert.equal((await db.jobs.get(id)).payload, 'second');
    await commit(outbox.cancel(id));
    assert.equal((await db.jobs.get(id)).status, 'cancelled');
  });

  it('refuses the handle of a replacement, which would act on the earlier job', async () => {
    const id = 'taken';
    await commit(outbox.enqueue(echo, 'old', { id, delay: '1d' }));
    const statement = outbox.replace(echo, 'new', { id });

    for (const handle of [db.job(echo, statement), db.job(echo, structuredClone(statement))]) {
      for (const call of [handle.cancel, handle.result, () => handle.sendEvent('go')]) {
        await assert.rejects(call(), /TypeError: .*"taken" is from outbox.replace/);
      }
    }
    assert.equal(await db.job(echo, id).cancel(), true);
  });

  it('stores schedules, predecessors and debounced jobs', async () => {
    const first = outbox.enqueue(echo, 1, { delay: '1d' });
    const throttled = { id: 'debounced', delay: '1h', max_delay: '1h' };
    await commit(
      first,
      outbox.enqueue(echo, 2, { id: 'second', after: [first], delay: '1h' }),
      outbox.replace(echo, 3, { id: 'nightly', cron_expression: '0 2 * * *' }),
      outbox.replace(echo, 4, throttled),
    );
    const { after, delay } = await db.jobs.get('second');
    assert.deepEqual([after, delay], [[first.id], 'PT1H']);
    assert.equal((await db.jobs.get('nightly')).type, 'recurring');
    const { timestamp } = await db.jobs.get('debounced');
    await node.advance('1m');
    await commit(outbox.replace(echo, 5, throttled));
    const replaced = await db.jobs.get('debounced');
    assert.deepEqual([replaced.timestamp, replaced.payload], [timestamp, 5]);
  });

  it('creates one job for a unique key, and refuses to act on an ID that may not exist', async () => {
    const [first, second] = [outbox.enqueue(sync, 7), outbox.enqueue(sync, 7)];
    await commit(first, second);
    assert.equal((await db.jobs.list({ queue: 'idle' }).toArray()).length, 1);

    for (const handle of [db.job(sync, first), db.job(sync, second.id)]) {
      await assert.rejects(handle.result(), /with a unique key/);
      await assert.rejects(handle.cancel(), /with a unique key/);
      await assert.rejects(handle.sendEvent('go'), /with a unique key/);
    }
    assert.throws(() => outbox.cancel(second.id), /with a unique key/);
    assert.throws(() => outbox.enqueue(echo, 1, { after: [second] }), /with a unique key/);
    assert.equal(await (await db.enqueue(sync, 7)).cancel(), true);
  });

  it("writes the caller's span, and marks only a generated ID", async () => {
    await sql.query('BEGIN');
    const { traceId, spanId } = await trace.getTracer('test').startActiveSpan('request', async (span) => {
      await sql.query(outbox.enqueue(echo, 1));
      return span.spanContext();
    });
    await sql.query(outbox.enqueue(echo, 1, { id: 'untraced' }));
    const { rows } = await sql.query<{ body: string; row_key: string }>(
      'SELECT * FROM scheduled_db_outbox ORDER BY id',
    );
    await sql.query('ROLLBACK');

    const bits = BigInt(`0x${traceId}${spanId}01`).toString(2).padStart(200, '0');
    const suffix = `${bits.replaceAll('0', ' ').replaceAll('1', '\t')}\n`;
    assert.deepEqual(
      rows.map(({ body, row_key }) => [body.split('}').at(-1), row_key.startsWith('sdb-outbox.')]),
      [
        [suffix, true],
        ['', false],
      ],
    );
  });
});
