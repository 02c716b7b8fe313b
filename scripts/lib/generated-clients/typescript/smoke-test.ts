// Tests common operations with the generated typescript-fetch client.

import { Configuration, ExecutionsApi, JobsApi, ResponseError } from './client';
import type { Execution, Problem } from './client';

function check(holds: boolean, seen: unknown): void {
  if (!holds) {
    throw new Error('not as expected: ' + JSON.stringify(seen));
  }
}

async function main(server: string, receiver: string, key: string): Promise<void> {
  const configuration = new Configuration({ basePath: server, accessToken: key });
  const jobs = new JobsApi(configuration);
  const labels = { client: 'typescript' };

  const once = await jobs.createJob({
    jobRequest: {
      id: 'typescript-once',
      timestamp: new Date(Date.now() + 1000),
      webhookUrl: receiver,
      payload: { order: 1 },
      labels,
    },
  });
  check(once.status === 'pending', once);
  await jobs.createJob({
    jobRequest: {
      id: 'typescript-nightly',
      cronExpression: '0 2 * * *',
      timeZone: 'Europe/Berlin',
      webhookUrl: receiver,
      labels,
    },
  });
  const nightly = await jobs.getJob({ id: 'typescript-nightly' });
  check(nightly.timeZone === 'Europe/Berlin', nightly);
  const found = (await jobs.listJobs({ type: 'recurring', label: ['client:typescript'] })).jobs;
  check(found.length === 1 && found[0].id === 'typescript-nightly', found);

  let ended: Execution[] = [];
  for (let i = 0; i < 100 && !ended[0]?.outcome; i++) {
    await new Promise((resolve) => setTimeout(resolve, 100));
    ended = (await new ExecutionsApi(configuration).listExecutions({ id: 'typescript-once' })).executions;
  }
  check(ended[0].outcome === 'completed' && ended[0].attempts[0].httpStatus === 204, ended);

  const paused = await jobs.pauseJob({ id: 'typescript-nightly', pauseRequest: { until: '2h' } });
  check(paused.status === 'paused' && paused.pausedUntil instanceof Date, paused);
  const resumed = await jobs.resumeJob({ id: 'typescript-nightly', resumeRequest: { misfirePolicy: 'skip' } });
  check(resumed.status === 'pending', resumed);
  await jobs.deleteJob({ id: 'typescript-nightly' });

  try {
    await jobs.createJob({ jobRequest: { cronExpression: '99 * * * *', webhookUrl: receiver } });
    throw new Error('a wrong expression was taken');
  } catch (refusal) {
    if (!(refusal instanceof ResponseError)) {
      throw refusal;
    }
    const problem: Problem = await refusal.response.json();
    check(problem.errors?.[0].pointer === '/cron_expression', problem);
  }

  const later = await new JobsApi(new Configuration({ basePath: receiver })).getJob({ id: 'later' });
  check(later.status === 'dreaming', later);
}

const [server, receiver, key] = process.argv.slice(2);
main(server, receiver, key).catch((failure) => {
  console.error(failure);
  process.exitCode = 1;
});
