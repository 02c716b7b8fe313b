import assert from 'node:assert/strict';
import { it } from 'node:test';
import { boundedWarnings } from '../src/runtime/warnings.js';

it('emits each warning once, and at most 100 an hour', (t) => {
  t.mock.timers.enable({ apis: ['Date'] });
  const emitted: string[] = [];
  const warn = boundedWarnings((message) => emitted.push(message));
  for (let i = 0; i < 1000; i++) {
    warn(`job ${i >> 1}`);
  }
  assert.deepEqual(emitted.slice(99), ['job 99', 'Further warnings are omitted for up to an hour']);
  t.mock.timers.tick(3_600_001);
  warn('job 0');
  assert.equal(emitted.at(-1), 'job 0');
});
