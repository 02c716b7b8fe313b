package io.scheduleddb.link;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The health that a node reports.
///
/// @param ready whether it accepts client requests
/// @param role its Raft role, such as `follower`, or null if it has none
/// @param leader the leader, or null if this node knows none
/// @param waitingFor what it is waiting for, or null
/// @param trouble the problem that prevents it from working, or null
/// @param failing the names of the failing checks
public record NodeHealth(
    String node,
    String version,
    boolean ready,
    @Nullable String role,
    @Nullable String leader,
    @Nullable String waitingFor,
    @Nullable String trouble,
    List<String> failing) {}
