/// Queues executions, and promotes them in the order and within the limits of their queue and key.
package io.scheduleddb.scheduler.statemachine.queue;
