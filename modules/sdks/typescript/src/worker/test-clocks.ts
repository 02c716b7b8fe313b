import type * as Api from '../api/schemas.js';
import { milliseconds } from '../http/timing.js';

const MAX_SKEW_MS = 600_000;

/** The URLs of the test nodes of this process. */
export const TEST_NODES = new Set<string>();

/** Returns whether a lease comes from a test node. One that another process controls is recognized by its time. */
export function hasTestClock(cluster: string, lease: Api.GrantedLease): boolean {
  const leftMs = Date.parse(lease.expires_at) - Date.now();
  const isAhead = leftMs > MAX_SKEW_MS && leftMs > MAX_SKEW_MS + milliseconds(lease.work_timeout);
  return TEST_NODES.has(cluster) || leftMs < -MAX_SKEW_MS || isAhead;
}
