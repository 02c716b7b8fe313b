package io.scheduleddb.server.archive;

import io.scheduleddb.server.data.ToolSpace;
import java.nio.file.Path;
import java.time.Duration;

/// Where an archive is, and how much it keeps.
///
/// @param keep how far back a restore can go
/// @param maxBytes the size that the archive exceeds only to keep its last chains
public record ArchiveOptions(Path folder, Duration keep, long maxBytes, ToolSpace space) {}
