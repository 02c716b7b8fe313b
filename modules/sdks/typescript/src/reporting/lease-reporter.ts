import { performance } from 'node:perf_hooks';
import { setImmediate } from 'node:timers/promises';
import type * as Api from '../api/schemas.js';
import { ApiError, apiError, UnavailableError } from '../errors/errors.js';
import { Batcher } from '../http/batcher.js';
import { within } from '../http/timing.js';
import { pause, type Transport } from '../http/transport.js';
import { encode } from '../json/json.js';

/** A hung node must not use up the shortest `heartbeat_timeout`, which is 5 s. Silence is noticed after a third of this. */
const TIMEOUT_MS = 6000;
const RETRY_PAUSE_MS = 500;
/** How long starting handlers may hold reports back, and how long the next handler then waits for them. */
const MAX_HOLD_MS = 50;
const MAX_FLUSH_MS = 1000;

export type Report = Api.LeaseReport;
export type ReportResult = Api.LeaseReportResult;

interface PendingReport {
  json: string;
  resolve(result: ReportResult): void;
  reject(error: unknown): void;
}

/** Returns whether repeating a request later may succeed. */
export function isTemporary(error: unknown): boolean {
  return error instanceof ApiError ? error.status >= 500 || error.status === 429 : error instanceof UnavailableError;
}

/** Returns whether the server has rejected the content or the size of a request. */
export function isInvalid(error: unknown): boolean {
  return error instanceof ApiError && [400, 413].includes(error.status);
}

/** Returns whether a later attempt would get the same rejection of a step or a wait. */
export function isPermanent(error: unknown): error is ApiError {
  return error instanceof ApiError && [400, 403, 409, 413].includes(error.status) && !isLeaseLost(error);
}

export function isLeaseLost(error: unknown): boolean {
  return error instanceof ApiError && error.type.startsWith('/problems/lease-');
}

/** Sends the heartbeats and outcomes of leases. Concurrent reports share a request, and all are safe to repeat. */
export class LeaseReporter {
  readonly #transport: Transport;
  readonly #batcher = new Batcher<PendingReport>((reports) => this.#sendBatch(reports));

  constructor(transport: Transport) {
    this.#transport = transport;
  }

  get cluster(): string {
    return this.#transport.cluster;
  }

  /**
   * Starts handlers one after another. The reports of quick ones share a request. After one that blocks the event loop,
   * the due heartbeats and outcomes are sent first, so that the delays don't add up.
   */
  async interleave(starts: (() => void)[]): Promise<void> {
    let heldSince = performance.now();
    for (const start of starts) {
      this.#batcher.hold();
      start();
      await setImmediate();
      if (performance.now() - heldSince > MAX_HOLD_MS) {
        // Overdue heartbeat timers fire before this one.
        await pause(1, undefined);
        await within(MAX_FLUSH_MS, this.#batcher.resume());
        heldSince = performance.now();
      }
    }
    // The next poll goes first, so that the server stores these reports while that poll's handlers run.
    void setImmediate().then(() => this.#batcher.resume());
  }

  send(report: Report): Promise<ReportResult> {
    const sent = new Promise<ReportResult>((resolve, reject) =>
      this.#batcher.add({ json: encode(report, true), resolve, reject }),
    );
    if (report.log === undefined && report.stack_trace === undefined) {
      return sent;
    }
    // The server, or a proxy, may accept only small requests.
    return sent.catch((error: unknown) =>
      error instanceof ApiError && error.status === 413
        ? this.send({ ...report, log: undefined, stack_trace: undefined })
        : Promise.reject(error),
    );
  }

  /** Repeats a report while the cluster is unavailable, until `signal` is aborted. Leases outlast such an outage. */
  async deliver(report: Report, signal: AbortSignal, onRetry?: (error: unknown) => void): Promise<ReportResult> {
    for (;;) {
      try {
        return await this.send(report);
      } catch (error) {
        if (!isTemporary(error) || signal.aborted) {
          throw error;
        }
        onRetry?.(error);
        await pause(RETRY_PAUSE_MS, signal);
      }
    }
  }

  async #sendBatch(reports: PendingReport[]): Promise<void> {
    const json = `{"reports":[${reports.map((each) => each.json).join(',')}]}`;
    const request = { json, global: true, urgent: true, repeatable: true, deferrable: true, timeoutMs: TIMEOUT_MS };
    try {
      const { results } = await this.#transport.send<Api.LeaseReportResults>('POST', '/leases/batch', request);
      reports.forEach(({ resolve, reject }, index) => {
        const result = results[index] as ReportResult;
        result.problem ? reject(apiError(result.problem)) : resolve(result);
      });
    } catch (error) {
      if (reports.length > 1 && isInvalid(error)) {
        // One invalid report must not fail the others.
        await Promise.all(reports.map((each) => this.#sendBatch([each])));
      } else {
        reports.forEach(({ reject }) => reject(error));
      }
    }
  }
}
