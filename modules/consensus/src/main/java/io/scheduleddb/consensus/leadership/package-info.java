/// Leadership, the leader's lease, entry timestamps and log format negotiation.
package io.scheduleddb.consensus.leadership;
