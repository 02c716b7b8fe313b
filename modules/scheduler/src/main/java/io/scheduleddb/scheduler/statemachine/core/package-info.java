/// What all transitions build on: the context of a log entry, and the lifecycle of executions,
/// grants and leases. Uses no other package of the state machine.
package io.scheduleddb.scheduler.statemachine.core;
