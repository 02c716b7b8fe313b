import { clearInterval, setInterval } from 'node:timers';
import type { Connection, HttpRequest, OpenAttempt } from './connection.js';

/** If one of three nodes is silent, all of this many probes reach it once in 500,000 searches. */
const MAX_PROBES = 12;
const PROBE_INTERVAL_MS = 150;

export type SearchResult =
  | { kind: 'found'; index: number /** Which pool has the connection. */; urgent: boolean }
  | { kind: 'failure'; index: number; reason: string };

export interface Search {
  nodes: readonly Connection[];
  /** The index of the URL that gets the first probe. */
  first: number;
  /** The headers of the client. */
  headers: Record<string, string>;
  urgent: boolean;
  timeoutMs: number;
}

/**
 * Finds a connection whose node responds, and returns the function that cancels the search. While no probe has a
 * response, further ones start on other connections, at the URLs in turn. Any status counts, because a proxy may not
 * pass health checks on.
 *
 * A pool hands out its most recent connection first, so a request that `onEnd` sends gets that of the probe.
 */
export function findResponsiveNode(search: Search, onEnd: (result: SearchResult) => void): () => void {
  const { nodes, first, headers, timeoutMs } = search;
  const intervalMs = Math.min(PROBE_INTERVAL_MS, timeoutMs / MAX_PROBES);
  const open = new Set<OpenAttempt>();
  let count = 0;
  const cancel = () => {
    clearInterval(timer);
    open.forEach((probe) => probe.abort());
    open.clear();
  };
  const start = () => {
    const index = (first + count) % nodes.length;
    const node = nodes[index] as Connection;
    const urgent = search.urgent || node.isSaturated;
    const request: HttpRequest = { method: 'GET', target: '/health/live', headers, urgent, countsQueueTime: true };
    const probe = node.send(request, timeoutMs - count * intervalMs);
    open.add(probe);
    if (++count === MAX_PROBES) {
      clearInterval(timer);
    }
    void probe.result.then((result) => {
      if (open.delete(probe) && (result.kind === 'response' || open.size === 0)) {
        cancel();
        onEnd(result.kind === 'response' ? { kind: 'found', index, urgent } : { ...result, index });
      }
    });
  };
  const timer = setInterval(start, intervalMs);
  start();
  return cancel;
}
