// Maintains `job.suspended`. It is a plain field, because a getter would make every job slower to create.
import type { LeasedJob } from './leased-job.js';

const UNREAD = new WeakSet<LeasedJob>();

export function setSuspended(job: LeasedJob, value: boolean): void {
  UNREAD.delete(job);
  Object.defineProperty(job, 'suspended', { value, writable: true });
}

/** Sets the flag, and notes whether the handler reads it. */
export function watchSuspended(job: LeasedJob): void {
  UNREAD.add(job);
  Object.defineProperty(job, 'suspended', {
    get() {
      UNREAD.delete(job);
      return true;
    },
  });
}

/** Returns whether the handler hasn't read the flag since `watchSuspended`. */
export function isUnread(job: LeasedJob): boolean {
  return UNREAD.has(job);
}

/** Reads the flag on behalf of the worker. */
export function isSuspended(job: LeasedJob): boolean {
  return isUnread(job) || job.suspended;
}
