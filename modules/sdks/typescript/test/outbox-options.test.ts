import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { it } from 'node:test';
import { ApiError, defineTask, outbox } from '../src/index.js';
import { TestNode } from '../src/testing.js';
import { PACKAGE } from './support/openapi.js';

type Fields = Record<string, unknown>;

type Values = Record<string, unknown[]>;

const OPTIONS: {
  jobs: Fields[];
  any_field: unknown[];
  needs_server: string[];
  values: Values;
  unknown_fields: Values;
  unknown_members: Values;
} = JSON.parse(readFileSync(`${PACKAGE}../../testing/sdk/src/test/resources/job-options.json`, 'utf8'));
const VALUES = { ...OPTIONS.values, ...OPTIONS.unknown_fields };
const FIELDS = Object.keys(VALUES).filter((field) => !['id', 'queue', 'handler', 'payload'].includes(field));
const task = defineTask<unknown>({ name: 'remind', queue: 'mail' });

let state = Number(process.env.SEED ?? 1);

function pick<T>(elements: T[]): T {
  state = (state * 48_271) % 2_147_483_647;
  return elements[state % elements.length] as T;
}

function generate(): Fields & { id: string } {
  const { queue: _, handler: __, ...job } = pick(OPTIONS.jobs.filter((each) => each.handler));
  const retry: Fields = {};
  for (let changes = pick([1, 2, 3]); changes > 0; changes--) {
    const field = pick(FIELDS);
    const own = [...(VALUES[field] ?? []), ...(OPTIONS.unknown_members[field] ?? [])];
    const value = pick(own.length === 0 || pick([0, 1, 2, 3, 4]) === 0 ? OPTIONS.any_field : own);
    if (field.startsWith('retry.')) {
      job.retry = Object.assign(retry, { [field.slice('retry.'.length)]: value });
    } else {
      job[field] = value;
    }
  }
  return { ...job, id: 'generated' };
}

async function problemOf(call: () => unknown): Promise<string | undefined> {
  try {
    await call();
    return undefined;
  } catch (error) {
    assert.ok(error instanceof ApiError || error instanceof TypeError || error instanceof RangeError, String(error));
    return error.message;
  }
}

it('refuses exactly the jobs that the dry run of a server rejects', async (t) => {
  const node = await TestNode.start();
  t.after(() => node.stop());
  const db = node.client;
  t.mock.method(process, 'emitWarning', () => {});
  await db.jobs.create({ id: 'first', delay: '1h' });
  await db.request('PUT', '/calendars/holidays', { body: { dates: ['2095-01-01'] } });
  const disagreements = new Set<string>();
  let accepted = 0;
  const compare = async (payload: unknown, options: { id: string }) => {
    const server = await problemOf(() => db.jobs.preview(task.job(payload, options)));
    const local = await problemOf(() => outbox.replace(task, payload, options));
    accepted += server ? 0 : 1;
    if (
      server
        ? !local && !OPTIONS.needs_server.some((each) => new RegExp(each).test(server + JSON.stringify(options)))
        : local
    ) {
      disagreements.add(`server: ${server}; outbox: ${local}`);
    }
  };
  for (let count = 0; count < 4000; count++) {
    await compare(1, generate());
  }
  const nested = (levels: number) => JSON.parse('['.repeat(levels) + ']'.repeat(levels));
  for (const payload of [nested(31), nested(32), '"['.repeat(99), '\n'.repeat(43_690), '\n'.repeat(43_691)]) {
    await compare(payload, { id: 'large' });
  }
  assert.deepEqual([...disagreements], []);
  assert.ok(accepted > 500 && accepted < 3500, `accepted: ${accepted}`);
});

it('names the option, and what is allowed', () => {
  const enqueue = (options: Fields) => outbox.enqueue(task, 1, options);
  assert.throws(() => enqueue({ labels: { customer: 42 } }), /labels.customer is 42; expected a string/);
  assert.throws(() => enqueue({ retry: { maxAttempts: 3 } }), /expected retry.max_attempts/);
  assert.throws(() => enqueue({ on_failure: 'https://me:secret@example.com/' }), /is 'https:\/\/\.\.\.@example/);
  assert.throws(() => enqueue({ delivery: 'exactly_once' }), /expected one of at_least_once, at_most_once/);
  assert.throws(() => enqueue({ retry: { on: ['ConnectionError'] } }), /'ConnectionError'; .* connection_error/);
  for (const option of ['maxAttempts', 'attempts', 'jobId', 'runAt', 'status']) {
    assert.throws(() => enqueue({ [option]: 1 }), new RegExp(`${option} is not an option; expected one of after, `));
  }
  const copy = { id: 'a', status: 'active' };
  assert.equal(outbox.replace(task, 1, copy).id, 'a');
});
