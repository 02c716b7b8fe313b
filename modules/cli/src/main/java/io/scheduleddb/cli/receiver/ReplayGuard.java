package io.scheduleddb.cli.receiver;

import java.util.LinkedHashMap;
import java.util.SequencedMap;

/// Binds each signed call to the first command that it was received for. The signature doesn't
/// cover the path, so an eavesdropper could otherwise replay a call for another command.
/// Thread-safe.
final class ReplayGuard {
  /// The number of calls to remember. A signature is valid for five minutes, and far fewer calls
  /// arrive in that time.
  private static final int MAX_CALLS = 10_000;

  private record Call(String id, String timestamp) {}

  private final SequencedMap<Call, String> commands = new LinkedHashMap<>();

  /// Returns whether the call with these signed headers is new or was received for the same
  /// command.
  synchronized boolean admits(String id, String timestamp, String command) {
    String first = commands.computeIfAbsent(new Call(id, timestamp), _ -> command);
    if (commands.size() > MAX_CALLS) {
      commands.pollFirstEntry();
    }
    return first.equals(command);
  }
}
