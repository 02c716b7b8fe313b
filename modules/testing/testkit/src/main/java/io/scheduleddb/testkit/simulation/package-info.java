/// A single-threaded cluster: the real scheduler on each node, with a simulated log, clocks, stores
/// and receivers. The seed determines the whole run.
package io.scheduleddb.testkit.simulation;
