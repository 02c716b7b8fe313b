// Handlers with timeouts, slow reads and many children. Never adapt them to a later library.
import { setTimeout } from 'node:timers/promises';
import { ApiError } from 'scheduled-db';
import { handlers as earlier } from './waits.js';
import { db, type Handlers, type Job, step } from '../host/host.js';

const SLOW_READ_MS = 1200;

async function answer(job: Job, timeout: string): Promise<string> {
  const event = await job.waitForEvent<string>('answer', { timeout });
  return event.timedOut ? 'expire' : event.value;
}

export const handlers: Handlers = {
  ...earlier,

  async reminder(job) {
    await step(job, 'ask');
    if ((await answer(job, '100ms')) === 'expire') {
      await step(job, 'remind');
      await step(job, await answer(job, '1d'));
    }
  },

  async lateAnswer(job) {
    await answer(job, '100ms');
    try {
      await db.jobs.sendEvent(job.id, 'answer', 'pay');
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      await step(job, `${error.problem.reason}`);
    }
  },

  async slowDeadline(job) {
    const slowAnswer = async () => {
      await setTimeout(SLOW_READ_MS);
      return await answer(job, '7d');
    };
    await step(job, await Promise.race([slowAnswer(), job.sleep('limit', '1d').then(() => 'cancel')]));
    await job.sleep('follow-up', '1d');
    await step(job, 'survey');
  },

  async mailing(job) {
    const pages = Array.from({ length: 12 }, (_, page) => ({ key: `p${page}`, handler: 'page', payload: job.data }));
    (await job.children('pages', pages)).throwIfIncomplete();
    await step(job, 'archive');
  },
};
