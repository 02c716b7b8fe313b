/// The guarantees of a cluster, each checked over a whole history by its own class.
///
/// The [io.scheduleddb.testkit.promises.EventRecorder] records what users, receivers and the log
/// observe in one [io.scheduleddb.testkit.model.JobHistory] per job. Each
/// [io.scheduleddb.testkit.promises.Promise] receives every event and computes the expected
/// behavior independently of the product.
package io.scheduleddb.testkit.promises;
