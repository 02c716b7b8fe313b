/// A fast in-memory [io.scheduleddb.api.store.JobStore] for simulations, which can lose its newest
/// transactions in a power cut.
package io.scheduleddb.testkit.store;
