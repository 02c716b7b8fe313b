/// Encodes log entries and the messages between nodes.
package io.scheduleddb.consensus.codec;
