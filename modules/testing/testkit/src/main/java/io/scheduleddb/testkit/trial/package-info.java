/// Runs clients against a real cluster while a test injects faults.
///
/// The clients' observations form a [io.scheduleddb.testkit.checker.History], which is checked
/// against the guarantees. [io.scheduleddb.testkit.trial.KillLoop] runs such a trial on a single
/// node, with repeated `kill -9`.
package io.scheduleddb.testkit.trial;
