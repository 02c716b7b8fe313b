/// Random histories of a simulated cluster: a period with faults, a quiet period and the final
/// checks.
///
/// A [io.scheduleddb.testkit.fuzzing.RandomHistory] is determined by its seed. `UserActions`
/// generates requests, `JobGenerator` jobs, `NodeFaults` faults, and `RandomReceivers` responses.
package io.scheduleddb.testkit.fuzzing;
