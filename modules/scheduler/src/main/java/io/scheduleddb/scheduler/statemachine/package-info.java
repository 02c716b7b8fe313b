/// Applies commands to the store, with the same result on every replica.
package io.scheduleddb.scheduler.statemachine;
