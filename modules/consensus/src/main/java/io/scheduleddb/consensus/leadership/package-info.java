/// Leadership, the leader's fence window, entry timestamps and log format negotiation.
package io.scheduleddb.consensus.leadership;
