import { performance } from 'node:perf_hooks';
import { inCleanContext } from '../runtime/clean-context.js';
import { IS_WORKERD } from '../runtime/workerd.js';
import type { Connection, HttpResult } from './connection.js';

/** A client that sends fewer requests gains nothing from a search. */
const RESPONSES_PER_SEARCH = 10;
const SEARCH_INTERVAL_MS = 10_000;
const PROBE_TIMEOUT_MS = 1000;
/** How long a leader is ignored after it has failed a request, because it may still pass its health check. */
const AVOIDANCE_MS = 30_000;

/**
 * Tracks which of a client's URLs reaches the leader, where a request needs no forwarding. Each response states whether
 * its node leads. While they come from followers, the other URLs are probed, and no request waits for that.
 */
export class LeaderFinder {
  readonly #nodes: readonly Connection[];
  readonly #headers: Record<string, string>;
  readonly #avoidedUntil = new Map<number, number>();
  #leader: number | undefined;
  #followerResponses = 0;
  #nextSearch = 0;

  constructor(nodes: readonly Connection[], headers: Record<string, string>) {
    this.#nodes = nodes;
    this.#headers = headers;
  }

  /** The index of the leader's URL, if it is known and there are others. */
  get leader(): number | undefined {
    return this.#leader;
  }

  /** Records that a node has served a request. */
  onResponse(index: number, response: HttpResult): void {
    // On workerd, a search would be cancelled with the request that has started it.
    if (this.#nodes.length === 1 || IS_WORKERD) {
      return;
    }
    const claim = claimOf(response);
    if (claim === 'true') {
      this.#choose(index);
    } else if (this.#leader === index) {
      this.#leader = undefined;
    }
    if (claim === 'false' && this.#leader === undefined && this.#isSearchDue()) {
      void inCleanContext(() => this.#search(index));
    }
  }

  /** Records that a node didn't respond, or was unavailable. */
  onFailure(index: number): void {
    if (this.#leader === index) {
      this.#leader = undefined;
      this.#avoidedUntil.set(index, performance.now() + AVOIDANCE_MS);
    }
  }

  #isSearchDue(): boolean {
    if (++this.#followerResponses < RESPONSES_PER_SEARCH || performance.now() < this.#nextSearch) {
      return false;
    }
    [this.#followerResponses, this.#nextSearch] = [0, performance.now() + SEARCH_INTERVAL_MS];
    return true;
  }

  async #search(follower: number): Promise<void> {
    for (const [index, node] of this.#nodes.entries()) {
      if (this.#leader === undefined && index !== follower && !this.#isAvoided(index) && (await this.#leads(node))) {
        this.#choose(index);
      }
    }
  }

  async #leads(node: Connection): Promise<boolean> {
    const probe = { method: 'GET', target: '/health/ready', headers: this.#headers };
    const result = await node.send({ ...probe, urgent: true, countsQueueTime: true }, PROBE_TIMEOUT_MS).result;
    return result.kind === 'response' && result.status === 200 && claimOf(result) === 'true';
  }

  #choose(index: number): void {
    if (!this.#isAvoided(index)) {
      this.#leader = index;
    }
  }

  #isAvoided(index: number): boolean {
    return performance.now() < (this.#avoidedUntil.get(index) ?? 0);
  }
}

/** The response of a proxy makes no claim. */
function claimOf(result: HttpResult): unknown {
  return result.kind === 'response' ? result.headers['scheduled-db-leader'] : undefined;
}
