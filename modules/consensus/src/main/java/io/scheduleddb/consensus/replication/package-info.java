/// Takes commands from submission through replication to the state machine.
package io.scheduleddb.consensus.replication;
