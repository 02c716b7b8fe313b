package io.scheduleddb.server.data;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;

/// An empty file beside the store that exists from a node's start to the end of its shutdown, so
/// that the next start can tell a crash from a planned restart.
public final class RunningMark {
  private final File marker;
  private final boolean followsCrash;

  /// Sets the mark.
  public RunningMark(Path database) {
    marker = database.resolveSibling("running").toFile();
    followsCrash = marker.exists();
    try {
      var _ = marker.createNewFile();
    } catch (IOException e) {
      // A full disk must not prevent a start. The next crash only goes uncounted.
    }
  }

  /// Returns whether the previous process ended without completing a shutdown.
  public boolean followsCrash() {
    return followsCrash;
  }

  public void clear() {
    var _ = marker.delete();
  }
}
