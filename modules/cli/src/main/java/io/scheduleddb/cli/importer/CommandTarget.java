package io.scheduleddb.cli.importer;

import io.scheduleddb.cli.terminal.JsonDocuments;
import jakarta.json.JsonObject;
import org.jspecify.annotations.Nullable;

/// The `run-commands` receiver, which runs imported commands that are not plain HTTP calls.
///
/// @param url the receiver's URL, or null if there is none
/// @param secret the name of the secret that signs the calls
record CommandTarget(@Nullable String url, String secret) {
  /// The maximum timeout of a job, because commands can be slow.
  private static final String TIMEOUT = "1h";

  static final String MISSING =
      "it runs a shell command, which requires --receiver; see run-commands --help";

  /// Returns the fields of a job that calls the command with this ID.
  JsonObject fields(String id) {
    return JsonDocuments.JSON
        .createObjectBuilder()
        .add("webhook_url", String.valueOf(url).replaceFirst("/+$", "") + "/" + id)
        .add("signing_secret", secret)
        .add("timeout", TIMEOUT)
        .build();
  }
}
