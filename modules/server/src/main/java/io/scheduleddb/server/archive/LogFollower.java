package io.scheduleddb.server.archive;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.PeerLinkException;
import io.scheduleddb.api.log.LogChunk;
import io.scheduleddb.consensus.config.ClusterClock;
import io.scheduleddb.server.data.PartialFile;
import java.io.IOException;
import java.nio.channels.Channels;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Copies committed entries into log files. It polls more often than it writes, because compaction
/// leaves a reader only a few seconds of a busy log. For the same reason, it doesn't wait for a
/// base.
final class LogFollower {
  private static final Duration WRITE_PERIOD = Duration.ofSeconds(4);

  /// An empty file proves that nothing happened, so that a restore can reach its time.
  private static final Duration IDLE_WRITE_PERIOD = Duration.ofMinutes(1);

  /// A node that has the entries may be briefly unreachable while another says that it lacks them.
  static final int CONFLICTS_PER_GAP = 3;

  /// The clocks of two nodes can differ by this much.
  private static final Duration MAX_SKEW = ClusterClock.TOLERANCE.multipliedBy(2);

  private final ArchiveOptions options;
  private final ArchiveSource source;
  private final ArchiveState state;

  /// The entries that aren't written yet; null while the position is unknown.
  private @Nullable LogChunk pending;

  /// The time in the name of the last file.
  private Instant written = Instant.EPOCH;

  /// The cluster's clock at the last poll, and when the last file was written.
  private Instant polled = Instant.EPOCH;

  private Instant polledAtWrite = Instant.EPOCH;

  /// A chunk's time is never before its entries', so it can hide a clock that was set back.
  private boolean isClockInDoubt;

  private boolean isCorrectionRecorded;
  private boolean isWriteDue;
  private int conflicts;

  LogFollower(ArchiveOptions options, ArchiveSource source, ArchiveState state) {
    this.options = options;
    this.source = source;
    this.state = state;
    ClusterArchive.in(options.folder()).reversed().stream().findFirst().ifPresent(this::resume);
  }

  private void resume(ClusterArchive archive) {
    UUID cluster = Objects.requireNonNull(archive.cluster());
    state.resume(cluster);
    ArchiveFile last = archive.lastLog().orElse(null);
    try {
      if (last != null) {
        continueAfter(last.readLog(cluster));
      }
    } catch (UnusableFileException e) {
      Event.of("archive-damaged").warn(e.getMessage() + "; taking a new base backup");
    }
  }

  private void continueAfter(LogChunk chunk) {
    written = chunk.time();
    polledAtWrite = polled;
    pending = new LogChunk(chunk.cluster(), chunk.last(), written, List.of());
  }

  /// Fetches new entries, and returns whether more are waiting.
  boolean poll() throws IOException {
    // Nothing is fetched while writing fails, so the nodes report the archive as outdated.
    writeIfDue();
    if (pending == null || conflicts >= CONFLICTS_PER_GAP) {
      restart();
      return false;
    }
    Instant clock;
    LogChunk next;
    try {
      clock = isClockInDoubt ? source.entries(null, state.isRestorable()).time() : null;
      next = source.entries(pending, state.isRestorable());
    } catch (ProblemException | PeerLinkException e) {
      if (e instanceof ProblemException refusal
          && refusal.problem().kind() == Problem.Kind.CONFLICT) {
        conflicts++;
      }
      flush();
      throw e;
    }
    conflicts = 0;
    polled = Objects.requireNonNullElse(clock, next.time());
    Instant newest = Collections.max(List.of(pending.time(), next.time()));
    boolean isSetBack = clock != null && clock.plus(MAX_SKEW).isBefore(pending.time());
    isClockInDoubt = !polled.isAfter(pending.time());
    isCorrectionRecorded &= isClockInDoubt;
    pending =
        new LogChunk(pending.cluster(), pending.after(), newest, pending.plus(next).entries());
    Duration period = pending.entries().isEmpty() ? IDLE_WRITE_PERIOD : WRITE_PERIOD;
    isWriteDue =
        pending.isFull() || Duration.between(polledAtWrite, polled).abs().compareTo(period) >= 0;
    writeIfDue();
    if (isSetBack && !isCorrectionRecorded && !next.isFull()) {
      recordCorrection(next.cluster());
    }
    return next.isFull();
  }

  private void recordCorrection(UUID cluster) throws IOException {
    flush();
    new ClockCorrection(written, polled)
        .record(ClusterArchive.of(options.folder(), cluster), options.folder());
    isCorrectionRecorded = true;
    Event.of("archive-clock-set-back")
        .with("from", written.toString())
        .with("to", polled.toString())
        .warn(
            "the cluster's clock was set back; all writes are archived, but restore --until can't select a time in between");
  }

  private void restart() throws IOException {
    LogChunk start = source.entries(null, false);
    if (pending != null) {
      Event.of("archive-gap")
          .with("from", written.toString())
          .with("cluster", start.cluster().toString())
          .warn(
              start.cluster().equals(pending.cluster())
                  ? "no node has the next entries; the times until the next base backup can't be restored"
                  : "another cluster has replaced "
                      + pending.cluster()
                      + ", whose last state is kept");
    }
    // Each cluster's names have their own order.
    written =
        ClusterArchive.of(options.folder(), start.cluster())
            .lastLog()
            .map(ArchiveFile::time)
            .orElse(Instant.EPOCH);
    polled = start.time();
    isCorrectionRecorded = false;
    pending = start;
    conflicts = 0;
    isWriteDue = true;
    state.restart(start.cluster());
    writeIfDue();
  }

  /// Writes the fetched entries.
  void flush() throws IOException {
    isWriteDue |=
        pending != null && (!pending.entries().isEmpty() || pending.time().isAfter(written));
    writeIfDue();
  }

  private void writeIfDue() throws IOException {
    if (!isWriteDue || pending == null) {
      return;
    }
    if (state.logBytes() > options.maxBytes() / 2) {
      // The rest is for the next base, without which this log could never be deleted.
      throw new IOException("the log since the last base backup exceeds half of --max-size");
    }
    // Names must sort in the order of the log, also if the nodes' clocks differ.
    Instant time = pending.time().isAfter(written) ? pending.time() : written.plusMillis(1);
    LogChunk chunk = new LogChunk(pending.cluster(), pending.after(), time, pending.entries());
    byte[] bytes = chunk.encode();
    options.space().require(bytes.length);
    try (PartialFile file = PartialFile.in(options.folder())) {
      Channels.newOutputStream(file.channel()).write(bytes);
      file.finish();
      ClusterArchive.of(options.folder(), chunk.cluster())
          .add(file, ArchiveFile.hourName(time) + "/" + ArchiveFile.logName(chunk));
    }
    state.logWritten(ArchiveFile.inBlocks(bytes.length));
    isWriteDue = false;
    continueAfter(chunk);
  }
}
