import assert from 'node:assert/strict';
import { AsyncLocalStorage } from 'node:async_hooks';
import { describe, it } from 'node:test';
import { simulate } from './support/simulation.js';

describe('the AsyncLocalStorage of steps', () => {
  it('is disabled after each step, until one leaves code running', async (t) => {
    const { mock } = t.mock.method(AsyncLocalStorage.prototype, 'disable');
    const counts: number[] = [];
    await simulate(async (job, { read }) => {
      const works = [
        () => 1,
        async () => await Promise.all([read(1), read(2).then(() => read(1))]).then(() => 1),
        () => Promise.race([read(1), read(1000)]),
        () => 1,
      ];
      for (const [index, work] of works.entries()) {
        await job.step(`step ${index}`, async () => await work());
        counts.push(mock.callCount());
      }
    });
    assert.deepEqual([...counts, mock.callCount()], [1, 2, 2, 2, 3]);
  });
});
