package io.scheduleddb.cluster.node;

import io.scheduleddb.api.cluster.PeerStatus;
import io.scheduleddb.api.log.LogFormat;

/// A member runs a release that can't share a cluster with this node. The node can't start, and has
/// neither migrated its store nor joined.
public final class OutdatedMemberException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private OutdatedMemberException(String message) {
    super(message, null, false, false);
  }

  /// Throws unless `member` can read every log format that this node may write to its cluster.
  public static void throwIfOutdated(PeerStatus member) {
    if (member.logFormat() < LogFormat.OLDEST_WRITTEN) {
      throw new OutdatedMemberException(
          ("member %s runs a release before 1.5 (log format %d, expected at least %d). Stop all"
                  + " nodes before you upgrade them, or upgrade to 1.5 first. This node can still"
                  + " run its previous release. See docs/older-releases.md")
              .formatted(member.peer().node(), member.logFormat(), LogFormat.OLDEST_WRITTEN));
    }
  }
}
