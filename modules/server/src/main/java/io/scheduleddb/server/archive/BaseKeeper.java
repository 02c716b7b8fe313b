package io.scheduleddb.server.archive;

import io.scheduleddb.api.Event;
import io.scheduleddb.server.data.PartialFile;
import io.scheduleddb.storage.BackupFormat;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Takes base backups, verifies the newest chain, and deletes expired files.
final class BaseKeeper {
  private static final Duration MAX_BASE_AGE = Duration.ofDays(1);
  private static final Duration VERIFY_PERIOD = Duration.ofHours(1);

  /// A log shorter than this replays quickly, however small its base is.
  private static final long SHORT_LOG_BYTES = 64 << 20;

  /// A base is expensive for a node, so the delay between attempts doubles while they are frequent.
  private static final Duration MIN_BACKOFF = Duration.ofSeconds(5);

  private static final Duration MAX_BACKOFF = Duration.ofMinutes(10);

  private final ArchiveOptions options;
  private final ArchiveSource source;
  private final ArchiveState state;
  private final InstantSource clock;
  private Instant nextVerification = Instant.MIN;
  private Instant nextAttempt = Instant.MIN;
  private Duration backoff = MIN_BACKOFF;

  BaseKeeper(
      ArchiveOptions options, ArchiveSource source, ArchiveState state, InstantSource clock) {
    this.options = options;
    this.source = source;
    this.state = state;
    this.clock = clock;
  }

  /// Runs the tasks that are due.
  void maintain() throws IOException {
    if (!clock.instant().isBefore(nextVerification)) {
      verifyAndPrune();
    }
    if (clock.instant().isBefore(nextAttempt) || !isBaseDue()) {
      return;
    }
    if (clock.instant().isAfter(nextAttempt.plus(MAX_BACKOFF))) {
      backoff = MIN_BACKOFF;
    }
    try {
      takeBase();
    } finally {
      nextAttempt = clock.instant().plus(backoff);
      backoff = Collections.min(List.of(backoff.multipliedBy(2), MAX_BACKOFF));
      verifyAndPrune();
    }
  }

  private @Nullable ArchiveFile newestBase(@Nullable UUID cluster) {
    List<ArchiveFile> bases =
        cluster == null ? List.of() : ClusterArchive.of(options.folder(), cluster).bases();
    return bases.isEmpty() ? null : bases.getLast();
  }

  private boolean isBaseDue() {
    ArchiveFile base = newestBase(state.cluster());
    Duration maxAge = Collections.min(List.of(MAX_BASE_AGE, options.keep()));
    return base == null
        || state.isBroken()
        || clock.instant().isAfter(base.time().plus(maxAge))
        || state.logBytes() >= maxLogBytes(base);
  }

  private long maxLogBytes(ArchiveFile base) {
    return Math.min(Math.max(base.bytes(), SHORT_LOG_BYTES), options.maxBytes() / 8);
  }

  private void takeBase() throws IOException {
    long breaks = state.breaks();
    Instant start = clock.instant();
    try (PartialFile file = PartialFile.in(options.folder())) {
      source.download(options.space().guard(file.channel()));
      Duration took = Duration.between(start, clock.instant()).abs();
      file.finish();
      BackupFormat.Contents contents = BackupFormat.verifyDownload(file.file());
      UUID cluster = contents.label().cluster();
      // A node labels a backup before it copies the store, so the backup can have later writes.
      Instant copied = contents.label().createdAt().plus(took);
      // Names must sort in the order of the log, also after the clock was set back.
      ClusterArchive archive = ClusterArchive.of(options.folder(), cluster);
      Instant time = copied.isBefore(archive.end()) ? archive.end().plusMillis(1) : copied;
      String name = ArchiveFile.baseName(time, contents.position().index());
      archive.add(file, name);
      Event.of("archive-base").with("file", cluster + "/" + name).info("stored a base backup");
      state.baseTaken(cluster, breaks);
    }
  }

  /// Deletes files only right after it has verified the base that stays.
  private void verifyAndPrune() throws IOException {
    nextVerification = clock.instant().plus(VERIFY_PERIOD);
    UUID cluster = state.cluster();
    ArchiveFile base = newestBase(cluster);
    if (cluster == null) {
      return;
    }
    if (base == null) {
      state.chainLost();
      return;
    }
    ClusterArchive archive = ClusterArchive.of(options.folder(), cluster);
    try {
      LogChain chain = new LogChain(archive, base, Instant.MAX);
      long logBytes = chain.files().stream().mapToLong(ArchiveFile::bytes).sum();
      if (chain.defect() == null) {
        state.chainVerified(logBytes);
      } else {
        reportDamage(chain.defect());
      }
      long nextBase = Math.max(base.bytes(), options.space().declaredBytes());
      long nextLog = Math.max(0, maxLogBytes(base) - logBytes);
      Instant now = Collections.min(List.of(chain.reached(), clock.instant()));
      new ArchiveRetention(options, now, nextBase, nextLog).prune();
    } catch (UnusableFileException e) {
      reportDamage(e.getMessage());
    }
  }

  private void reportDamage(@Nullable String defect) {
    if (!state.isBroken()) {
      Event.of("archive-damaged").warn(defect + "; taking a new base backup");
      state.chainLost();
    }
  }
}
