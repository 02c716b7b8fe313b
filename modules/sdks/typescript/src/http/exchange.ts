import { performance } from 'node:perf_hooks';
import { clearTimeout, setTimeout } from 'node:timers';
import { apiError, UnavailableError } from '../errors/errors.js';
import {
  type Connection,
  type HttpRequest,
  type HttpResponse,
  type HttpResult,
  isUnavailable,
  type OpenAttempt,
} from './connection.js';
import type { NodeChoice } from './node-choice.js';
import { backoffMs, problemOf } from './refusals.js';
import { findResponsiveNode } from './responsive-node.js';

/** How long after the end of its wait a long poll counts as silent. */
const POLL_MARGIN_MS = 1500;
/** The statuses that a change can get because another of its attempts has succeeded. */
const CONFLICTS = [404, 409, 412];

export interface RetryPlan {
  timeoutMs: number;
  repeatable: boolean;
  /** After which part of the time limit an attempt without a response counts as silent. With 1, none does. */
  patience: number;
  /** How long the server may hold a long poll. */
  waitMs: number | undefined;
  prefersLeader: boolean;
  signal: AbortSignal | undefined;
}

/** A response that needs no retry. */
export interface Served {
  response: HttpResponse;
  url: string;
  /** Whether another attempt may have taken effect. */
  mayHaveBeenApplied: boolean;
}

/**
 * One request and all its attempts. The URLs are tried in turn, with a backoff after each full round.
 *
 * An attempt without a response may have reached a frozen node or a slow one, and any URL may lead to several nodes. So
 * a silent attempt stays open, the request is also sent on a connection whose node has just responded, and the first
 * response wins. A poll is closed before it is repeated instead, because the response that loses could contain leases.
 */
export class Exchange {
  readonly #choice: NodeChoice;
  readonly #request: HttpRequest;
  readonly #plan: RetryPlan;
  readonly #startsAtLeader: boolean;
  readonly #open = new Set<OpenAttempt>();
  readonly #failures: Record<string, string> = {};
  #index: number;
  #deadline: number;
  #failureCount = 0;
  #hasBeenSilent = false;
  #mayHaveBeenApplied = false;
  /** The attempt whose failure or silence starts the next one. */
  #latest: OpenAttempt | undefined;
  /** Cancels the pause or the search that is under way. */
  #cancelNext: (() => void) | undefined;
  /** The last failure, if it was an exceeded quota. */
  #quota: HttpResponse | undefined;
  /** Settles the request with a conflict, which is held back while another attempt can still report its success. */
  #acceptConflict: (() => void) | undefined;
  #resolve: (served: Served) => void = () => {};
  #reject: (error: unknown) => void = () => {};
  readonly #abort = () => this.#fail(this.#plan.signal?.reason);

  constructor(choice: NodeChoice, request: HttpRequest, plan: RetryPlan) {
    this.#choice = choice;
    this.#request = request;
    this.#plan = plan;
    const leader = plan.prefersLeader ? choice.leader : undefined;
    this.#startsAtLeader = leader !== undefined;
    this.#index = leader ?? choice.own;
    this.#deadline = performance.now() + plan.timeoutMs;
  }

  run(): Promise<Served> {
    return new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
      this.#plan.signal?.throwIfAborted();
      this.#plan.signal?.addEventListener('abort', this.#abort);
      this.#send(this.#request);
    });
  }

  #send(request: HttpRequest): void {
    const index = this.#index;
    const { waitMs = 0 } = this.#plan;
    const start = performance.now();
    const retire = (attempt: OpenAttempt, queuedMs: number) => {
      if (this.#latest !== attempt) {
        return false;
      }
      this.#latest = undefined;
      this.#deadline += queuedMs + Math.min(waitMs, performance.now() - start);
      return true;
    };
    const onSilence = (queuedMs: number) => retire(attempt, queuedMs) && this.#onSilence(index);
    let attempt: OpenAttempt;
    try {
      const silence = { afterMs: this.#patienceMs() + waitMs, onSilence };
      attempt = this.#node(index).send(request, Math.max(1, this.#deadline - start) + waitMs, silence);
    } catch (error) {
      this.#fail(error);
      return;
    }
    this.#latest = attempt;
    this.#open.add(attempt);
    void attempt.result.then(
      (result) => this.#open.delete(attempt) && this.#onResult(index, result, retire(attempt, result.queuedMs)),
    );
  }

  #patienceMs(): number {
    const { timeoutMs, patience, waitMs } = this.#plan;
    if (waitMs !== undefined) {
      // No earlier attempt is open, so the repeat gets the time that a slow node needs.
      return this.#hasBeenSilent ? Infinity : Math.min(POLL_MARGIN_MS, timeoutMs * patience);
    }
    return patience === 1 ? Infinity : timeoutMs * (this.#hasBeenSilent ? 1 / 2 : patience);
  }

  #onSilence(index: number): void {
    this.#hasBeenSilent = true;
    this.#choice.onFailure(index);
    this.#retryAfter(0);
  }

  #onResult(index: number, result: HttpResult, isLatest: boolean): void {
    if (result.kind === 'response' && result.status !== 429 && !isUnavailable(result.status)) {
      this.#onServed(index, result);
      return;
    }
    const refusal = result.kind === 'response' ? result : undefined;
    this.#quota = refusal?.status === 429 ? refusal : undefined;
    this.#mayHaveBeenApplied ||= this.#isChange && (result.kind === 'failure' ? result.mayHaveArrived : !this.#quota);
    this.#onFailure(index, result.kind === 'failure' ? result.reason : problemOf(result).detail);
    isLatest ? this.#backOff(refusal) : this.#endIfIdle();
  }

  #onFailure(index: number, reason: string): void {
    this.#failures[this.#node(index).url] = reason;
    if (!this.#quota) {
      this.#choice.onFailure(index);
    }
  }

  #onServed(index: number, response: HttpResponse): void {
    this.#choice.onResponse(index, response, this.#startsAtLeader);
    const accept = () => {
      const mayHaveBeenApplied = this.#mayHaveBeenApplied || (this.#isChange && this.#open.size > 0);
      this.#close();
      this.#resolve({ response, url: this.#node(index).url, mayHaveBeenApplied });
    };
    if (this.#open.size > 0 && this.#isChange && CONFLICTS.includes(response.status)) {
      this.#latest = undefined;
      this.#acceptConflict = accept;
      this.#schedule(this.#plan.timeoutMs / 10, accept);
    } else {
      accept();
    }
  }

  #backOff(refusal?: HttpResponse): void {
    // A quota applies on all nodes, so trying the next one at once wouldn't help.
    const isRoundOver = ++this.#failureCount % this.#choice.nodes.length === 0;
    this.#retryAfter(this.#quota || isRoundOver ? backoffMs(this.#failureCount, refusal) : 0);
  }

  #retryAfter(pauseMs: number): void {
    const { repeatable, timeoutMs, waitMs } = this.#plan;
    if ((this.#mayHaveBeenApplied && !repeatable) || performance.now() + pauseMs + timeoutMs / 20 >= this.#deadline) {
      this.#endIfIdle();
      return;
    }
    this.#index = (this.#index + 1) % this.#choice.nodes.length;
    // A silent node would hold a poll for its whole wait.
    this.#schedule(pauseMs, () => (this.#hasBeenSilent || waitMs ? this.#search() : this.#send(this.#request)));
  }

  #schedule(delayMs: number, action: () => void): void {
    this.#cancelNext?.();
    const timer = setTimeout(() => {
      this.#cancelNext = undefined;
      action();
    }, delayMs);
    this.#cancelNext = () => clearTimeout(timer);
  }

  #search(): void {
    const { nodes, headers } = this.#choice;
    const timeoutMs = Math.max(1, Math.min(this.#plan.timeoutMs / 3, this.#deadline - performance.now()));
    const search = { nodes, headers, first: this.#index, urgent: this.#request.urgent, timeoutMs };
    this.#cancelNext = findResponsiveNode(search, (result) => {
      this.#cancelNext = undefined;
      if (result.kind === 'failure') {
        this.#quota = undefined;
        this.#onFailure(result.index, result.reason);
        this.#backOff();
        return;
      }
      if (this.#plan.waitMs !== undefined) {
        this.#abortAttempts();
      }
      this.#index = result.index;
      this.#send({ ...this.#request, urgent: result.urgent });
    });
  }

  #endIfIdle(): void {
    if (this.#open.size > 0) {
      return;
    }
    if (this.#acceptConflict) {
      this.#acceptConflict();
    } else if (!this.#cancelNext) {
      const applied = this.#mayHaveBeenApplied;
      this.#fail(
        this.#quota ? apiError(problemOf(this.#quota), applied) : new UnavailableError(this.#failures, applied),
      );
    }
  }

  #fail(error: unknown): void {
    this.#close();
    this.#reject(error);
  }

  #close(): void {
    this.#plan.signal?.removeEventListener('abort', this.#abort);
    this.#cancelNext?.();
    this.#abortAttempts();
  }

  #abortAttempts(): void {
    this.#open.forEach((attempt) => attempt.abort());
    this.#open.clear();
  }

  get #isChange(): boolean {
    return this.#request.method !== 'GET';
  }

  #node(index: number): Connection {
    return this.#choice.nodes[index] as Connection;
  }
}
