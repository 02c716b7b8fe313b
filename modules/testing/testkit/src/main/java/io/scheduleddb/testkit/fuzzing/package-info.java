/// Random histories of a simulated cluster: a period with faults, a quiet period and the final
/// checks.
///
/// A [io.scheduleddb.testkit.fuzzing.RandomHistory] is determined by its seed. `UserActions`
/// generates its requests, `JobGenerator` generates its jobs, `NodeFaults` injects its faults, and
/// `RandomReceivers` responds to its calls.
package io.scheduleddb.testkit.fuzzing;
