package io.scheduleddb.server.data;

import io.scheduleddb.storage.StoreContents;
import java.util.Comparator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Describes what takes the space on a disk, and how to free it.
final class SpaceAdvice {
  private static final int MAX_PARTS = 3;

  private record Part(String name, long bytes, String remedy) {}

  private SpaceAdvice() {}

  /// @param purgesAll whether early purging already removes all that it can
  static String of(
      long usedBytes, DiskCapacity.Footprint own, StoreContents contents, boolean purgesAll) {
    String forHistory =
        purgesAll
            ? "early purging keeps failures, so delete failed jobs or shorten EXECUTION_HISTORY_RETENTION"
            : "set EARLY_HISTORY_PURGE=on, delete finished jobs, or shorten EXECUTION_HISTORY_RETENTION";
    String largest =
        Stream.of(
                new Part(
                    "unfinished jobs", contents.unfinishedJobs(), "let them run, or delete them"),
                new Part(
                    "steps of unfinished or failed executions",
                    contents.steps(),
                    "let those executions complete, or delete their jobs"),
                new Part(
                    "finished jobs and history",
                    contents.finishedJobs() + contents.history(),
                    forHistory),
                new Part(
                    "audit records",
                    contents.audit(),
                    "shorten AUDIT_RETENTION, and set AUDIT_SUMMARIES=extended if it isn't"),
                new Part(
                    "idempotency keys",
                    contents.idempotencyKeys(),
                    "they expire within 24 hours; current SDKs generate short-lived ones"),
                new Part(
                    "purge markers",
                    contents.purgeMarks(),
                    "shorten EXECUTION_HISTORY_RETENTION, and use generated IDs"),
                new Part(
                    "copies of the store",
                    own.temporaryBytes(),
                    "let downloads end, and move any DATA_DIR/quarantine to another volume"),
                new Part(
                    "files of other programs",
                    usedBytes - own.storeBytes() - own.logBytes() - own.temporaryBytes(),
                    "delete some that aren't in DATA_DIR"))
            .filter(part -> part.bytes > 0)
            .sorted(Comparator.comparingLong(Part::bytes).reversed())
            .limit(MAX_PARTS)
            .map(part -> "%s, %s (%s)".formatted(part.name, size(part.bytes), part.remedy))
            .collect(Collectors.joining("; "));
    return "The data in the store takes %s, and its logs %s. Enlarge the volume, or reduce its largest contents: %s"
        .formatted(size(own.storeBytes()), size(own.logBytes()), largest);
  }

  private static String size(long bytes) {
    return bytes < 10 << 20 ? Math.ceilDiv(bytes, 1 << 10) + " KB" : (bytes >> 20) + " MB";
  }
}
