/// The guarantees of a cluster, each checked over a whole history by its own class.
///
/// The [io.scheduleddb.testkit.promises.EventRecorder] keeps one
/// [io.scheduleddb.testkit.model.JobHistory] per job, with the events that users, receivers and the
/// log observe. Each [io.scheduleddb.testkit.promises.Promise] receives every event and computes
/// the expected behavior independently of the product.
package io.scheduleddb.testkit.promises;
