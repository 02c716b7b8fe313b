package io.scheduleddb.web.json;

import io.scheduleddb.api.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;

/// Computes the digest that identifies a repeated request: the SHA-256 of the body with sorted
/// member names and no whitespace. Numbers are hashed as written. Outside a payload, null fields
/// are ignored, as they are during parsing.
public final class Fingerprint {
  private Fingerprint() {}

  /// Returns the fingerprint of a body that is known to be valid JSON.
  public static String of(String json) {
    return of(json, false);
  }

  private static String of(String json, boolean keepsNulls) {
    try (JsonInput in = new JsonInput(json)) {
      in.next();
      return whileReading(in, keepsNulls, () -> in.skipTo(0));
    }
  }

  /// Returns the fingerprint of a request to `path`. The body may be empty.
  public static String of(String path, String json) {
    return combined(path, of(json.isEmpty() ? "{}" : json));
  }

  /// Returns the fingerprint of a merge patch, in which a null field is significant.
  public static String ofPatch(String path, String json) {
    return combined("PATCH " + path, of(json, true));
  }

  private static String combined(String target, String bodyFingerprint) {
    MessageDigest digest = Sha256.newDigest();
    digest.update(target.getBytes(StandardCharsets.UTF_8));
    digest.update(bodyFingerprint.getBytes(StandardCharsets.US_ASCII));
    return HexFormat.of().formatHex(digest.digest());
  }

  /// Returns the fingerprint of the input's current value, which `reader` must read to its end.
  public static String whileReading(JsonInput in, Runnable reader) {
    return whileReading(in, false, reader);
  }

  private static String whileReading(JsonInput in, boolean keepsNulls, Runnable reader) {
    CanonicalJson canonical = new CanonicalJson(keepsNulls);
    in.copyTo(canonical, reader);
    return Sha256.hex(canonical.text());
  }
}
