package io.scheduleddb.server.data;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.FailStop;
import io.scheduleddb.api.cluster.NoRoomForCopyException;
import io.scheduleddb.cluster.node.MembershipState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Discards a member's outdated data to make room for a download of the leader's store. This is
/// necessary when the member is too far behind to catch up from the leader's log, and its disk
/// can't hold both stores.
///
/// No data is lost: the download would replace the member's store anyway, and everything in that
/// store is committed on a majority. However, a member must never forget entries that it has
/// acknowledged, so the node restarts and joins as a new member, with a new peer id. The file
/// `obsolete.properties` records the decision, so that it survives the restart or a crash.
///
/// @param directory the data directory, whose lock the caller holds
public record ObsoleteData(Path directory) {
  private static final String CLUSTER = "cluster";

  private DurableProperties mark() {
    return new DurableProperties(
        directory.resolve("obsolete.properties"), "This node's data is to be downloaded again");
  }

  /// If discarding the store would free enough space for the download, records a request to discard
  /// it at the next start and ends the process. Otherwise does nothing.
  public void restartIfItMakesRoom(
      NoRoomForCopyException shortage, long storeBytes, FailStop failStop) {
    if (storeBytes < shortage.missingBytes()) {
      return;
    }
    try {
      mark().write(Map.of());
    } catch (IOException e) {
      failStop.fail("the disk has no room to catch up", e);
      return;
    }
    failStop.fail(
        "this node is too far behind to catch up from the log",
        new IllegalStateException(
            shortage.getMessage()
                + ". Start it again: it will discard its outdated data and join as a new member"));
  }

  /// Returns whether the previous run of this node requested that the data be discarded.
  public boolean isRequested() {
    return mark().exists();
  }

  /// Withdraws the request; the data stays.
  public void keep() throws IOException {
    mark().delete();
  }

  /// Deletes the data, including the node's identity, and sets the node up to join the cluster
  /// `source`. Does nothing and returns false if `source` isn't the node's own cluster. Another
  /// cluster with the same name, such as one restored from a backup, may lack this node's data.
  public boolean discard(@Nullable UUID own, UUID source) throws IOException {
    if (!source.equals(own)) {
      return false;
    }
    mark().write(Map.of(CLUSTER, source.toString()));
    return finishDiscarding();
  }

  /// Completes a deletion that has already begun. Returns false if no deletion is in progress.
  public boolean finishDiscarding() throws IOException {
    String cluster = isRequested() ? mark().read().getProperty(CLUSTER) : null;
    if (cluster == null) {
      return false;
    }
    for (String each : Quarantine.CONTENTS) {
      DataDirectory.delete(directory.resolve(each));
    }
    var standing =
        new DurableProperties(directory.resolve(DataDirectory.STANDING), "Written by this node");
    new MembershipStateFile(standing, MembershipState.NEW)
        .store(MembershipState.NEW.joining(UUID.fromString(cluster)));
    mark().delete();
    Event.of("obsolete-data-discarded")
        .with("cluster", cluster)
        .warn("this node discarded its outdated data to make room, and joins as a new member");
    return true;
  }
}
