// Handlers with loops, events and parallel branches. Never adapt them to a later library.
import { handlers as earlier } from './steps.js';
import { call, type Handlers, type Job, step } from '../host/host.js';

async function answer(job: Job): Promise<string> {
  const event = await job.waitForEvent<string>('answer', { timeout: '7d' });
  return event.timedOut ? 'expire' : event.value;
}

export const handlers: Handlers = {
  ...earlier,

  async lessons(job) {
    for (const lesson of ['a', 'b']) {
      await job.step('send', () => call(job, lesson));
      await job.sleep('night', '1d');
    }
  },

  async approval(job) {
    await step(job, 'ask');
    await step(job, await answer(job));
  },

  async deadline(job) {
    await step(job, await Promise.race([answer(job), job.sleep('limit', '1d').then(() => 'cancel')]));
    await job.sleep('follow-up', '1d');
    await step(job, 'survey');
  },

  async branches(job) {
    await Promise.all([
      answer(job).then((effect) => step(job, effect)),
      job.sleep('night', '1d').then(() => step(job, 'invoice')),
    ]);
    await step(job, 'close');
  },
};
