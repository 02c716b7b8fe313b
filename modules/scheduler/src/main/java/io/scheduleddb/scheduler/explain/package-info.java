/// Explains the state of an execution or of a dependency graph, by reading the store.
package io.scheduleddb.scheduler.explain;
