import type { Connection, HttpResult } from './connection.js';
import { LeaderFinder } from './leader-finder.js';

/** Tracks at which of a client's URLs a request starts: at the leader, or at the client's own node. */
export class NodeChoice {
  readonly nodes: readonly Connection[];
  /** The headers of every request. */
  readonly headers: Record<string, string>;
  readonly #finder: LeaderFinder;
  #own: number;

  constructor(nodes: readonly Connection[], headers: Record<string, string>) {
    this.nodes = nodes;
    this.headers = headers;
    this.#finder = new LeaderFinder(nodes, headers);
    // The random start spreads clients over the nodes.
    this.#own = Math.floor(Math.random() * nodes.length);
  }

  /** The index of the client's own node, which changes when it fails. */
  get own(): number {
    return this.#own;
  }

  /** The index of the leader's URL, if it is known and there are others. */
  get leader(): number | undefined {
    return this.#finder.leader;
  }

  /** Records that a node has served a request. */
  onResponse(index: number, response: HttpResult, startedAtLeader: boolean): void {
    this.#own = startedAtLeader ? this.#own : index;
    this.#finder.onResponse(index, response);
  }

  /** Records that a node didn't respond, or was unavailable. */
  onFailure(index: number): void {
    this.#finder.onFailure(index);
    if (this.#own === index) {
      this.#own = (index + 1) % this.nodes.length;
    }
  }
}
