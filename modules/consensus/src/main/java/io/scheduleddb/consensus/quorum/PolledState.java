package io.scheduleddb.consensus.quorum;

import io.scheduleddb.consensus.leadership.CommandDeadlines;
import io.scheduleddb.consensus.leadership.EntryClock;
import io.scheduleddb.consensus.leadership.FormatNegotiation;
import io.scheduleddb.consensus.leadership.KnownCommitIndex;
import io.scheduleddb.consensus.leadership.KnownMemberStatuses;
import io.scheduleddb.consensus.replication.ReplicaCheck;
import java.util.function.LongSupplier;

/// The parts of a node that the leader reads for its poll, and that a member updates from it.
public record PolledState(
    EntryClock stamps,
    KnownCommitIndex committed,
    ReplicaCheck replicaCheck,
    FormatNegotiation formats,
    CommandDeadlines deadlines,
    KnownMemberStatuses statuses,
    LongSupplier appliedIndex) {}
