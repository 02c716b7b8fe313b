import type { Resumable } from '../replay/resumable-methods.js';
import type { LeaseOrigin } from '../replay/step-host.js';
import type { Report } from '../reporting/lease-reporter.js';
import type { LeasedJob, Middleware } from '../tasks/leased-job.js';
import type { DeliveryContext } from './outcome-delivery.js';

export type JobFacts = Omit<LeasedJob, 'signal' | 'progress' | 'log' | 'saveCheckpoint' | keyof Resumable>;

export interface AttemptContext extends DeliveryContext {
  heartbeatIntervalMs: number;
  workTimeoutMs: number;
  stopTimeoutMs: number;
  /** Whether the server takes the execution back after a shutdown without counting the attempt. */
  hasShutdownReturns: boolean;
  middleware: readonly Middleware[];
  origin?: LeaseOrigin;
  onAbandon?(): void;
  /** Is called when the handler has ended, before its outcome is reported. A returned promise delays the report. */
  onEnd?(report: Report): Promise<void> | undefined;
}
