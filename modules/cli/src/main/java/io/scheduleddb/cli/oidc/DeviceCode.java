package io.scheduleddb.cli.oidc;

import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonObject;
import java.time.Duration;

/// A device authorization response (RFC 8628, section 3.2).
///
/// @param secret the device code, which the CLI exchanges for tokens
/// @param userCode the code that the user enters
/// @param address the URL at which the user enters it
/// @param completeAddress a URL that includes the code; empty if there is none
/// @param lifetime how long the codes are valid
/// @param interval the delay between polls
record DeviceCode(
    String secret,
    String userCode,
    String address,
    String completeAddress,
    Duration lifetime,
    Duration interval) {
  private static final int DEFAULT_INTERVAL_SECONDS = 5;

  static DeviceCode of(JsonObject response) {
    long interval =
        response.containsKey("interval")
            ? JsonFields.number(response, "interval")
            : DEFAULT_INTERVAL_SECONDS;
    return new DeviceCode(
        JsonFields.text(response, "device_code"),
        JsonFields.text(response, "user_code"),
        // Google uses another name for this field, which predates the standard.
        JsonFields.text(
            response,
            response.containsKey("verification_uri") ? "verification_uri" : "verification_url"),
        JsonFields.text(response, "verification_uri_complete"),
        Duration.ofSeconds(JsonFields.number(response, "expires_in")),
        Duration.ofSeconds(Math.max(1, interval)));
  }
}
