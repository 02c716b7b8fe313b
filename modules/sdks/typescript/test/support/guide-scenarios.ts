// Plays guide-scenarios.txt, which describes the steps, with the TypeScript examples of the guides. The test of the
// manual imports it.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { after, before, beforeEach, describe, it } from 'node:test';
import { promisify } from 'node:util';
import { JobFailure, ScheduledDb, type Worker } from '../../src/index.js';
import { TestNode } from '../../src/testing.js';
import { type Example, loadExamples, readGuide, SCENARIOS } from './guide-examples.js';

function matches(expected: string[], calls: string[]): boolean {
  const patterns = expected.filter(Boolean).map((each) => each.trim().replace(/[.*+?^${}()|[\]\\]/g, '\\$&'));
  return new RegExp(`^${patterns.map((each) => `.*${each.replaceAll('…', '.*')}`).join('\n')}$`).test(calls.join('\n'));
}

describe("the guides' examples", () => {
  let node: TestNode;
  let examples: Record<string, Example>;
  let calls: string[];
  let replies: Record<string, string[]>;
  const workers: Worker[] = [];
  const stopWorkers = () => Promise.all(workers.splice(0).map((worker) => worker.stop()));

  async function call(method: string, ...values: unknown[]): Promise<string> {
    const reply = replies[method]?.pop() ?? 'ok';
    const time = (await node.now()).toISOString().slice(0, 19).replace('T', ' ');
    calls.push([time, method, ...values].join(' '));
    if (reply === 'error') throw new Error('the service is down');
    if (reply === 'final') throw new JobFailure('the disk is full', { final: true });
    return reply;
  }

  const shop = new Proxy({}, { get: (_, method: string) => call.bind(null, method) });
  const slack = createServer(async (request, response) => {
    await call('slack', ((await json(request)) as { text: string }).text);
    response.end();
  });

  before(async () => {
    [node, examples] = await Promise.all([TestNode.start({ now: '2030-03-04T08:00:00Z' }), loadExamples()]);
    await once(slack.listen(0, '127.0.0.1'), 'listening');
    process.env.SLACK_URL = `http://127.0.0.1:${(slack.address() as AddressInfo).port}`;
  });
  beforeEach(() => {
    [calls, replies] = [[], {}];
    return node.reset();
  });
  after(() => {
    slack.close();
    return node.stop();
  });

  async function play(step: string, page: string): Promise<unknown> {
    const [command, ...words] = step.split(' ');
    const [first = '', second = '', third = ''] = words;
    const made = () => `${step}, but the calls were\n${calls.join('\n')}`;
    switch (command) {
      case 'reply':
        replies[first] = Array(Number(second)).fill(third);
        return;
      case 'advance':
        return node.advance(first);
      case 'stop':
        return stopWorkers();
      case 'post':
        return node.client.request('POST', first as `/${string}`, { body: second ? JSON.parse(second) : undefined });
      case 'scheduled-db': {
        assert.ok(page.includes(`\n${step}\n`), step);
        const env = { ...process.env, SCHEDULED_DB_URL: node.url };
        return promisify(execFile)(process.env.SCHEDULED_DB ?? command, words, { env });
      }
      case 'calls':
        assert.ok(matches(words.join(' ').split(';'), calls), made());
        return calls.splice(0);
      case 'shown': {
        const shown = [...page.matchAll(/^```text\n(.*?)^```$/gms)];
        assert.ok(
          shown.some(([, text = '']) => matches(text.split('\n'), calls)),
          made(),
        );
        return calls.splice(0);
      }
      case 'expect': {
        const body = await (await fetch(node.url + first)).text();
        return assert.ok(body.includes(words.slice(1).join(' ')), `${step}, but got ${body}`);
      }
      default:
        assert.fail(`unknown step: ${step}`);
    }
  }

  it('all have a scenario', () => {
    assert.deepEqual(new Set(Object.keys(examples)), new Set(SCENARIOS.map(({ example }) => example)));
  });

  for (const { example, page, title, steps } of SCENARIOS) {
    it(`${example} ${title}`, async (t) => {
      t.after(stopWorkers);
      // Workers log the errors that the scenarios cause.
      t.mock.method(console, 'error', () => {});
      const warnings: string[] = [];
      const db = new ScheduledDb({ url: node.url, onWarning: (warning) => warnings.push(warning) });
      const work = db.work.bind(db);
      t.mock.method(db, 'work', (...values: Parameters<typeof work>) => workers.push(work(...values)));
      const remaining = [...steps];
      /** Plays the steps up to the next `run`, and returns whether there is one. */
      const proceed = async () => {
        await Promise.all(workers.map((worker) => worker.ready));
        for (let step = remaining.shift(); step; step = remaining.shift()) {
          if (step === 'run') return true;
          await play(step, readGuide(page));
        }
        return false;
      };
      await examples[example]?.(db, shop, proceed);
      assert.equal(await proceed(), false, 'the example has too few blocks');
      assert.deepEqual(warnings, []);
    });
  }
});
