package io.scheduleddb.client.signature;

import io.scheduleddb.client.json.JsonReader;
import io.scheduleddb.client.json.JsonWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Determines the most likely reason why no signature matches. */
final class SignatureDiagnosis {
  private SignatureDiagnosis() {}

  static String of(List<SignatureKey> keys, List<String> given, String head, byte[] body) {
    if (given.stream()
        .noneMatch(each -> keys.stream().anyMatch(k -> each.startsWith(k.version())))) {
      return "the call uses a different signature scheme: %s requires %s"
          .formatted(
              given.get(0).startsWith("v1a,") ? "v1a" : "v1",
              given.get(0).startsWith("v1a,")
                  ? "the public key from GET /signing-keys"
                  : "the secret that starts with whsec_");
    }
    if (body.length == 0) {
      return "no signature matches the empty body: was the body already consumed?";
    }
    if (wasReserialized(keys, given, head, body)) {
      return "the body was parsed and re-serialized: the signature matches its content, but not its"
          + " bytes. Verify the raw bytes before a framework parses them";
    }
    return "no signature matches: the secret is wrong, or the body was modified in transit";
  }

  /**
   * Detects a re-serialized body: the server sends compact JSON, and frameworks change its
   * whitespace.
   */
  private static boolean wasReserialized(
      List<SignatureKey> keys, List<String> given, String head, byte[] body) {
    try {
      byte[] compact =
          JsonWriter.write(JsonReader.read(new String(body, StandardCharsets.UTF_8)))
              .getBytes(StandardCharsets.UTF_8);
      return given.stream()
          .anyMatch(each -> keys.stream().anyMatch(key -> key.hasSigned(each, head, compact)));
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}
