package io.scheduleddb.server.secret;

import io.scheduleddb.api.secret.SecretCipher;
import io.scheduleddb.server.credentials.SecretKeys;
import java.util.function.UnaryOperator;

/// This node's cipher, except that the key for a stored secret is agreed with the other members.
///
/// @param keyFor returns the id of the key for the secret with a given name; may block or refuse
record ClusterCipher(SecretKeys own, UnaryOperator<String> keyFor) implements SecretCipher {
  @Override
  public String sealForStorage(String name, String value) {
    own.reload();
    // Without a key, the node's own cipher explains what is missing.
    return own.keyIds().isEmpty()
        ? own.seal(name, value)
        : own.seal(name, value, keyFor.apply(name));
  }

  @Override
  public String seal(String name, String value) {
    return own.seal(name, value);
  }

  @Override
  public String open(String name, String sealed) {
    return own.open(name, sealed);
  }

  @Override
  public boolean canOpen(String sealed) {
    return own.canOpen(sealed);
  }
}
