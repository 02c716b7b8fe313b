/// Polls the members to confirm leadership and to serve consistent reads.
package io.scheduleddb.consensus.quorum;
