package io.scheduleddb.web.json;

import io.scheduleddb.api.JsonBuffer;
import jakarta.json.stream.JsonParser.Event;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;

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
    StringBuilder canonical = new StringBuilder(json.length());
    try (JsonInput in = new JsonInput(json)) {
      in.next();
      value(in, canonical, keepsNulls);
    }
    return HexFormat.of()
        .formatHex(sha256().digest(canonical.toString().getBytes(StandardCharsets.UTF_8)));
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
    MessageDigest digest = sha256();
    digest.update(target.getBytes(StandardCharsets.UTF_8));
    digest.update(bodyFingerprint.getBytes(StandardCharsets.US_ASCII));
    return HexFormat.of().formatHex(digest.digest());
  }

  /// @param payload whether the value is inside a payload
  private static void value(JsonInput in, StringBuilder out, boolean payload) {
    switch (in.event()) {
      case START_OBJECT -> object(in, out, payload);
      case START_ARRAY -> {
        out.append('[');
        for (int i = 0; in.next() != Event.END_ARRAY; i++) {
          out.append(i == 0 ? "" : ",");
          value(in, out, payload);
        }
        out.append(']');
      }
      default -> out.append(CompactJson.copy(in));
    }
  }

  private static void object(JsonInput in, StringBuilder out, boolean payload) {
    Map<String, String> members = new TreeMap<>();
    while (in.next() == Event.KEY_NAME) {
      String name = in.text();
      StringBuilder member = new StringBuilder(new JsonBuffer(32).escapedName(name).toString());
      boolean ignored = in.next() == Event.VALUE_NULL && !payload;
      value(in, member, payload || name.equals("payload"));
      if (!ignored || name.equals("payload")) {
        members.put(name, member.toString());
      }
    }
    out.append('{').append(String.join(",", members.values())).append('}');
  }

  public static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }
}
