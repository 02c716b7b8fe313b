package io.scheduleddb.api.log;

/// Determines the log format that a command requires.
///
/// Each version reads all formats up to its own [#NEWEST]. A cluster writes the newest format that
/// all of its members can read. That format rises automatically when the last member is upgraded,
/// and never falls. Commands that need a higher format than the cluster's are rejected, because an
/// older node would stop on an unknown command, or would ignore an unknown field and diverge from
/// the other replicas.
///
/// Each release has one format. Every addition to `log.proto` after [#OLDEST_WRITTEN] has a `since`
/// marker, which tests compare with [#of], and every change to the effect of an existing command is
/// a [LogFeature]. All changes between two releases share the newest format, which is frozen by the
/// next release.
public final class LogFormat {
  /// The format of a node that reports none.
  public static final int FIRST = 2;

  /// The format of release 0.1.
  public static final int VERSION_0_1 = 9;

  /// The format of release 1.0.
  public static final int VERSION_1_0 = 17;

  /// The format of release 1.1.
  public static final int VERSION_1_1 = 18;

  /// The format of release 1.2.
  public static final int VERSION_1_2 = 19;

  /// The format of release 1.3.
  public static final int VERSION_1_3 = 20;

  /// The format of release 1.4.
  public static final int VERSION_1_4 = 21;

  /// The format of release 1.5.
  public static final int VERSION_1_5 = 22;

  /// The format of release 2.0, which is open until that release.
  public static final int VERSION_2_0 = 23;

  /// The lowest format that a leader writes, and that every member must be able to read. Older
  /// formats are only read, from stored logs and archives.
  public static final int OLDEST_WRITTEN = VERSION_1_5;

  /// The newest format that this version can read.
  public static final int NEWEST = VERSION_2_0;

  private LogFormat() {}

  /// Returns the first released format that includes `format`. No release writes the numbers
  /// between those of two releases.
  public static int ofVersion(int format) {
    if (format <= FIRST || format > VERSION_1_0) {
      return format;
    }
    return format <= VERSION_0_1 ? VERSION_0_1 : VERSION_1_0;
  }

  /// Returns the lowest format in which `command` can be logged.
  public static int of(Command command) {
    return CommandTypes.of(command).format().applyAsInt(command.unwrapped());
  }
}
