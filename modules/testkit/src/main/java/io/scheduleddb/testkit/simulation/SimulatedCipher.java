package io.scheduleddb.testkit.simulation;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.secret.SecretCipher;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/// A cipher without a key. It hides a value from a text search, and opens it only under its name.
public final class SimulatedCipher implements SecretCipher {
  /// Creates the cipher; all instances are interchangeable.
  public SimulatedCipher() {}

  @Override
  public String seal(String name, String value) {
    return name + ":" + Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public String open(String name, String sealed) {
    Invariant.check(sealed.startsWith(name + ":"), "sealed under another name", name);
    byte[] value = Base64.getDecoder().decode(sealed.substring(name.length() + 1));
    return new String(value, StandardCharsets.UTF_8);
  }
}
