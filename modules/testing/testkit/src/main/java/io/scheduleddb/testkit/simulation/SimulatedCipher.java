package io.scheduleddb.testkit.simulation;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.secret.SecretCipher;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/// A stand-in for encryption. A sealed value can't be found by a text search, and can be opened
/// only with the name under which it was sealed.
public final class SimulatedCipher implements SecretCipher {
  private boolean hasKey = true;

  /// Creates a cipher that has the key. All instances share the same key.
  public SimulatedCipher() {}

  /// Gives the cipher its key or takes it away. Without the key, it opens no value.
  public void setHasKey(boolean hasKey) {
    this.hasKey = hasKey;
  }

  @Override
  public boolean canOpen(String sealed) {
    return hasKey;
  }

  @Override
  public String seal(String name, String value) {
    return name + ":" + Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public String open(String name, String sealed) {
    if (!hasKey) {
      return NONE.open(name, sealed);
    }
    Invariant.check(sealed.startsWith(name + ":"), "sealed under another name", name);
    byte[] value = Base64.getDecoder().decode(sealed.substring(name.length() + 1));
    return new String(value, StandardCharsets.UTF_8);
  }
}
