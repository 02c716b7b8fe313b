import type { Handler, JobRequest } from '../../src/index.js';
import type { TestNode } from '../../src/testing.js';
import { START } from './servers.js';

/** Returns functions that run the job `a` on a test node, and that inspect it. */
export function singleJob(node: () => TestNode) {
  const id = { job_id: 'a', scheduled_at: START };
  const work = (run: Handler) => node().work('q', { run }, { onError: () => {} });
  const create = (fields?: JobRequest) =>
    node().client.jobs.create({ id: 'a', delay: '0s', queue: 'q', handler: 'run', ...fields });
  const execution = () => node().client.executions.get(id);
  return {
    id,
    work,
    create,
    execution,
    /** Starts a worker and the job, and returns the execution after this time. */
    async run(handler: Handler, duration: string) {
      await work(handler);
      await create();
      await node().advance(duration);
      return execution();
    },
    send: (event: string, value: unknown = event) => node().client.jobs.sendEvent('a', event, value),
    seconds: async () => ((await node().now()).getTime() - Date.parse(START)) / 1000,
    steps: () => node().client.executions.steps(id),
  };
}
