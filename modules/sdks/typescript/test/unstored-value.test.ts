import assert from 'node:assert/strict';
import { it } from 'node:test';
import { inspect } from 'node:util';
import type { Handler } from '../src/index.js';
import { START, suiteNode } from './support/servers.js';

const node = suiteNode();

async function run(handler: Handler) {
  await node().work('q', { run: handler }, { onError: () => {} });
  await node().client.jobs.create({ id: 'a', delay: '0s', queue: 'q', handler: 'run' });
  await node().advance('1h');
  return node().client.executions.get({ job_id: 'a', scheduled_at: START });
}

it('a step that returns a Response finishes once, if nothing uses its value', async () => {
  let calls = 0;
  const send = async () => new Response(String(++calls));
  const { state } = await run(async (job) => {
    assert.match(inspect(await job.step('plain', send)), /not stored/);
    await job.tryStep('tried', send);
    await job.step('outer', () => job.step('inner', send));
    await job.all([() => job.step('parallel', send), () => job.sleep('short', '1m')]);
    await Promise.allSettled([job.step('settled', () => ({ map: new Map() })), job.step('sibling', send)]);
    return job.step('returned', send);
  });
  assert.deepEqual([state, calls], ['completed', 6]);
});

for (const [use, read] of Object.entries<(value: object) => unknown>({
  'reading a property': (value) => (value as Response).ok,
  instanceof: (value) => value instanceof Response,
  spreading: (value) => ({ ...value }),
  'converting it to text': (value) => `${value}`,
})) {
  it(`${use} fails the job without a retry, even if the error is caught`, async () => {
    const { state, attempts } = await run(async (job) => {
      const response = await job.step('send', () => new Response());
      await Promise.try(read, response).catch(() => {});
    });
    assert.deepEqual([state, attempts.length], ['failed', 1]);
    assert.match(attempts[0]?.error_message ?? '', /the value of the step "send" was not stored: .*a Response/);
  });
}

it('a step whose work may not have happened fails at once', async () => {
  const { state, attempts } = await run((job) => job.step('send', function* () {}));
  assert.equal(state, 'failed');
  assert.match(attempts[0]?.error_message ?? '', /can't be stored/);
});
