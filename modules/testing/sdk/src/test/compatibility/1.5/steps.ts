// Handlers with steps that fail or are undone. Never adapt them to a later library.
import { JobFailure } from 'scheduled-db';
import { call, type Handlers, step } from '../host/host.js';

const isUnavailable = (error: unknown) => error instanceof Error && error.name === 'Unavailable';

export const handlers: Handlers = {
  async order(job) {
    await step(job, 'reserve');
    try {
      await step(job, 'charge');
    } catch (error) {
      if (job.isLastAttempt) await step(job, 'release');
      throw error;
    }
    await step(job, 'ship');
  },

  async checkedOrder(job) {
    await step(job, 'reserve');
    try {
      await call(job, 'check');
    } catch (error) {
      if (job.isLastAttempt) await step(job, 'release');
      throw error;
    }
    await step(job, 'ship');
  },

  async slowUndo(job) {
    await step(job, 'reserve');
    try {
      await step(job, 'charge');
    } catch (error) {
      if (job.isLastAttempt) {
        await step(job, 'warn');
        await job.sleep('grace', '1d');
        await step(job, 'release');
      }
      throw error;
    }
    await step(job, 'ship');
  },

  async audited(job) {
    await step(job, `audit ${job.attempt}`);
    await step(job, 'charge');
  },

  async batch(job) {
    for (let item = 1; item <= 30; item++) {
      await step(job, `${item}`);
    }
  },

  async course(job) {
    await step(job, 'a');
    await job.sleep('night', '1d');
    await step(job, 'b');
  },

  async refundInCatch(job) {
    try {
      await step(job, 'charge');
      await step(job, 'ship');
    } catch (error) {
      await call(job, 'refund');
      throw error;
    }
  },

  async refundInFinally(job) {
    let isShipped = false;
    try {
      await step(job, 'charge');
      await step(job, 'ship');
      isShipped = true;
    } finally {
      if (!isShipped) await call(job, 'refund');
    }
  },

  async renew(job) {
    try {
      await step(job, 'charge');
    } catch (error) {
      if (!isUnavailable(error)) throw error;
      await step(job, 'remind');
      await job.sleep('grace', '1d');
      await step(job, 'suspend');
    }
  },

  async alerting(job) {
    try {
      await step(job, 'charge');
    } catch (error) {
      await step(job, 'alert');
      throw error;
    }
    await step(job, 'ship');
  },

  async trip(job) {
    await step(job, 'hotel');
    try {
      await step(job, 'flight');
    } catch (error) {
      if (!isUnavailable(error)) throw error;
      await step(job, 'cancel');
      throw new JobFailure('no flight is available', { final: true });
    }
  },

  async report(job) {
    const pages = ['p', 'a', 'b'].map((key) => ({ key, handler: 'page', payload: job.data }));
    const group = await job.children('pages', pages);
    group.throwIfIncomplete();
    const keys = (await group.results().toArray()).map(({ key }) => key);
    await step(job, `print ${keys.join('')}`);
    await job.sleep('night', '1d');
    await step(job, 'archive');
  },

  page: (job) => call(job, 'page'),
};
