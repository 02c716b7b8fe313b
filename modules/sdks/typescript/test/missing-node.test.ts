import assert from 'node:assert/strict';
import { test } from 'node:test';
import { UnavailableError } from '../src/errors/errors.js';
import { TestNode } from '../src/testing.js';

const DEFAULT_URL = 'http://localhost:8080';

test('only a refused connection to the default URL names the command that starts a node', () => {
  const message = (url: string, reason: string) => new UnavailableError({ [url]: reason }, false).message;
  assert.match(message(DEFAULT_URL, 'ECONNREFUSED'), /run "scheduled-db"/);
  assert.match(message(DEFAULT_URL, 'connect ECONNREFUSED 127.0.0.1:8080'), /run "scheduled-db"/);
  assert.doesNotMatch(message(DEFAULT_URL, 'no response within 10 ms'), /To start/);
  assert.doesNotMatch(message('http://jobs:8080', 'ECONNREFUSED'), /To start/);
});

test('a missing program or jar names the command that selects one', async () => {
  for (const program of ['./absent', './absent.jar']) {
    await assert.rejects(TestNode.start({ program }), /export SCHEDULED_DB=/);
  }
});

test('a missing test node names the command that starts one', async ({ mock }) => {
  mock.method(TestNode.prototype, 'reset', () => Promise.reject(new UnavailableError({}, false)));
  await assert.rejects(TestNode.connect(DEFAULT_URL), /start one with scheduled-db dev/);
});
