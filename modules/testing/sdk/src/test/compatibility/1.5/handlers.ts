// Handlers written for release 1.5. Never adapt them to a later library.
import { StepFailedError } from 'scheduled-db';
import { handlers as earlier } from './edge-cases.js';
import { call, type Handlers, type Job, step } from '../host/host.js';

async function decision(job: Job, timeout: string): Promise<string> {
  const first = await job.waitForAny('decision', { events: ['withdrawn', 'answer'], timeout });
  return first.event === 'answer' ? `${first.value}` : 'remind';
}

export const handlers: Handlers = {
  ...earlier,

  async carriers(job) {
    try {
      await job.tryStep('express', () => call(job, 'express'), { attempts: 3, backoff: '100ms' });
    } catch (error) {
      if (!(error instanceof StepFailedError)) throw error;
      await step(job, 'post');
    }
    await job.sleep('night', '1d');
    await step(job, 'survey');
  },

  async fulfill(job) {
    await step(job, await decision(job, '1d'));
    await job.sleep('follow-up', '1d');
    await step(job, 'survey');
  },

  async nudge(job) {
    await step(job, await decision(job, '100ms'));
    await step(job, await decision(job, '1d'));
  },
};
