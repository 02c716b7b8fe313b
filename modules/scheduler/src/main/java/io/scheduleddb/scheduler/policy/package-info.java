/// Decisions about misfires, overlap, retries and due times. These classes may read the store, but
/// never write to it or send commands.
package io.scheduleddb.scheduler.policy;
