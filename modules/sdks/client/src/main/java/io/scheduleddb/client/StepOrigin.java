package io.scheduleddb.client;

import io.scheduleddb.client.replay.HistoryProofs;

/**
 * Where a worker's steps and children go. Neither sender is that of the heartbeats, which must not
 * wait behind them.
 *
 * @param clusterWide sends the requests that need only a token
 * @param namespaced creates children
 * @param queue the default queue of children
 * @param limits the options of the handlers, which also give children their defaults
 */
record StepOrigin(
    Requests clusterWide,
    Requests namespaced,
    String queue,
    HandlerLimits limits,
    HandlerWarnings warnings,
    HistoryProofs proofs) {}
