// The worker of HeldLeasesIT. Arguments: the SDK, a queue, and a signal that the 200th job sends to this process.
// It prints a line for each start: the time in milliseconds, the job, its attempt, and whether it was held.
import { writeSync } from 'node:fs';

const [sdk, queue, signal] = process.argv.slice(2);
const { ScheduledDb } = await import(sdk);
let [starts, fence] = [0, 0];

function run(job) {
  // The leases of one response share a fence, and all but the first wait for the only slot.
  const wasHeld = job.fence === fence;
  fence = job.fence;
  writeSync(1, `${Date.now()} ${job.id} ${job.attempt} ${wasHeld}\n`);
  if (++starts === 200 && signal) {
    process.kill(process.pid, signal);
  }
}

new ScheduledDb().work(queue, { run }, { concurrency: 1 });
