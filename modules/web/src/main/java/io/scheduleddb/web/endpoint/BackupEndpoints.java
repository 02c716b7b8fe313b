package io.scheduleddb.web.endpoint;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.PeerStatus;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.store.BackupLabel;
import io.scheduleddb.api.store.Snapshots;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.ReadYourWrites;
import java.io.IOException;
import java.io.OutputStream;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Objects;
import java.util.concurrent.CompletionException;

/// Serves backups. A backup contains all jobs and their credentials, so downloading one requires
/// the cluster permission.
public final class BackupEndpoints {
  private static final Header SQLITE =
      HeaderValues.createCached(HeaderNames.CONTENT_TYPE, "application/vnd.sqlite3");

  private static final DateTimeFormatter FILE_NAME_TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

  private BackupEndpoints() {}

  /// `GET /backup`. A `HEAD` request only checks that a backup is possible; it doesn't copy the
  /// store to determine `Content-Length`.
  public static ApiResponse backup(ApiRequest exchange) {
    Consistency consistency = exchange.query().consistency();
    await(exchange.parts().replicator(), consistency);
    exchange.confirmKey();
    if (exchange.isHead()) {
      return ApiResponse.ok(new JsonBuffer()).typed(SQLITE);
    }
    BackupLabel label = label(exchange.cluster().self());
    Snapshots.Copy copy = exchange.parts().snapshots().backup(label);
    LogPosition position = copy.position();
    exchange.note(null);
    // A backup that was sent may not have been stored, so our own command reports that itself.
    Runnable sent =
        BackupLabel.CONFIRMING_AGENT.equals(exchange.header(HeaderNames.USER_AGENT))
            ? () -> {}
            : exchange.parts().snapshots()::markBackedUp;
    return ApiResponse.file(new TrackedCopy(copy, copy.size(), position, copy.sha256(), sent))
        .typed(SQLITE)
        .with(HeaderValues.create(ReadYourWrites.INDEX, Long.toString(position.index())))
        .with(
            HeaderValues.create("Scheduled-Db-Position", position.term() + "/" + position.index()))
        .with(HeaderValues.create("Repr-Digest", digest(copy.sha256())))
        .with(
            HeaderValues.create(
                HeaderNames.CONTENT_DISPOSITION,
                "attachment; filename=\"" + name(label, position) + "\""));
  }

  private static void await(Replicator replicator, Consistency consistency) {
    try {
      replicator.readable(consistency).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof ProblemException refusal ? refusal : e;
    }
  }

  private static BackupLabel label(PeerStatus self) {
    return new BackupLabel(
        Objects.requireNonNull(self.cluster(), "a node that serves has a cluster"),
        self.clusterName(),
        self.slotGap(),
        self.peer().node(),
        self.time().truncatedTo(ChronoUnit.MILLIS));
  }

  /// Formats a digest according to RFC 9530.
  private static String digest(String sha256) {
    return "sha-256=:" + Base64.getEncoder().encodeToString(HexFormat.of().parseHex(sha256)) + ":";
  }

  /// Returns the backup's file name. The cluster name needs no escaping, since it contains only
  /// letters, digits, dots and dashes.
  private static String name(BackupLabel label, LogPosition position) {
    return "%s-%d-%s.db"
        .formatted(label.clusterName(), position.index(), FILE_NAME_TIME.format(label.createdAt()));
  }

  private record TrackedCopy(
      Snapshots.Copy copy, long size, LogPosition position, String sha256, Runnable sent)
      implements Snapshots.Copy {
    @Override
    public void writeTo(OutputStream out) throws IOException {
      copy.writeTo(out);
      sent.run();
    }

    @Override
    public void close() {
      copy.close();
    }
  }
}
