package io.scheduleddb.api.dependency;

import io.scheduleddb.api.job.JobStatus;

/// A job's position in its dependency graph, which can be read without the job's spec.
///
/// @param root the number of the job whose scheduled times this job inherits; its own number if it
///   has no predecessors or isn't recurring
/// @param depth greater than the depth of each predecessor; 0 if there are none
/// @param version the job's revision when its predecessors last changed

public record GraphNode(
    long job, boolean recurring, JobStatus status, long root, int depth, long version) {}
