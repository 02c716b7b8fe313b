package io.scheduleddb.api.step;

/// Numbers the names that a handler uses more than once.
///
/// A first use is stored under the plain name, and a later one under the name, NUL and its number.
/// No name that a user chooses contains NUL.
public final class StepNames {
  private static final char SEPARATOR = 0;

  private StepNames() {}

  /// Returns the stored form of a name.
  ///
  /// @param use from 1
  public static String of(String name, int use) {
    return use == 1 ? name : name + SEPARATOR + use;
  }

  /// Returns the name that the handler chose.
  public static String plain(String stored) {
    int end = stored.indexOf(SEPARATOR);
    return end < 0 ? stored : stored.substring(0, end);
  }

  public static int use(String stored) {
    int end = stored.indexOf(SEPARATOR);
    return end < 0 ? 1 : Integer.parseInt(stored.substring(end + 1));
  }

  /// Returns the name in quotes, with its number unless it is the first use.
  public static String quoted(String stored) {
    return "\"" + plain(stored) + "\"" + (use(stored) == 1 ? "" : " (use " + use(stored) + ")");
  }
}
