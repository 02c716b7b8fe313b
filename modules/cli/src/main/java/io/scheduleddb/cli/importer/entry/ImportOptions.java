package io.scheduleddb.cli.importer.entry;

import java.time.Instant;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/// The settings of an import.
///
/// @param zone the value of `--zone`, or null
/// @param localZone the user's time zone
/// @param receiver the URL of the `run-commands` receiver, or null if there is none
/// @param signingSecret the name of the secret that signs the calls to the receiver
/// @param queue the queue from which `work` fetches the commands, or null if there is none
public record ImportOptions(
    Instant now,
    @Nullable ZoneId zone,
    ZoneId localZone,
    @Nullable String receiver,
    String signingSecret,
    @Nullable String queue) {

  /// Returns the name of the program that will run the commands.
  public String runner() {
    return queue == null ? "run-commands" : "scheduled-db work";
  }
}
