package io.scheduleddb.api.dependency;

/// An edge of the graph. It refers to its predecessor by number, so a later job with the same ID
/// doesn't take the place of a deleted one.
///
/// @param job the number of the dependent job
/// @param name the predecessor's ID without its namespace
/// @param closed whether the predecessor has finished or was deleted
public record Dependency(long job, String name, long predecessor, boolean closed) {}
