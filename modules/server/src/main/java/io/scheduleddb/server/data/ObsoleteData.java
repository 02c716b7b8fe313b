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

/// Discards the data of a member that is too far behind for the leader's log and whose disk can't
/// hold both its own store and the leader's.
///
/// The download would replace that store anyway, and everything in it is committed on a majority. A
/// member must not forget what it acknowledged, though, so the node restarts and joins with a new
/// peer id. `obsolete.properties` carries the decision across the restart and across a crash.
///
/// @param directory the data directory, whose lock the caller holds
public record ObsoleteData(Path directory) {
  private static final String CLUSTER = "cluster";

  private DurableProperties mark() {
    return new DurableProperties(
        directory.resolve("obsolete.properties"), "This node's data is to be downloaded again");
  }

  /// Ends the process if discarding the store at the next start would make room for the download.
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

  /// Returns whether the last process asked for the data to be discarded.
  public boolean isRequested() {
    return mark().exists();
  }

  /// Withdraws the request; the data stays.
  public void keep() throws IOException {
    mark().delete();
  }

  /// Deletes the data and leaves a node without an identity that will join `source`. Does nothing
  /// and returns false unless that is the node's own cluster: another one with the same name, such
  /// as one restored from a backup, may lack this node's data.
  public boolean discard(@Nullable UUID own, UUID source) throws IOException {
    if (!source.equals(own)) {
      return false;
    }
    mark().write(Map.of(CLUSTER, source.toString()));
    return finishDiscarding();
  }

  /// Completes a deletion that has begun; returns false if none has.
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
