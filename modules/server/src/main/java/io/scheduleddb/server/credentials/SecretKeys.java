package io.scheduleddb.server.credentials;

import io.scheduleddb.api.secret.SecretCipher;
import java.util.List;

/// The keys with which this node encrypts and decrypts secrets.
public interface SecretKeys extends SecretCipher {
  /// The keys of a node without `SECRETS_KEY_FILE`.
  SecretKeys NONE =
      new SecretKeys() {
        @Override
        public List<String> keyIds() {
          return List.of();
        }

        @Override
        public void reload() {}

        @Override
        public String seal(String name, String value, String keyId) {
          return seal(name, value);
        }

        @Override
        public String seal(String name, String value) {
          return SecretCipher.NONE.seal(name, value);
        }

        @Override
        public String open(String name, String sealed) {
          return SecretCipher.NONE.open(name, sealed);
        }

        @Override
        public boolean canOpen(String sealed) {
          return false;
        }
      };

  /// Returns the ids of the keys, the preferred one first.
  List<String> keyIds();

  /// Reads the keys again now, rather than within the next few seconds.
  void reload();

  /// Encrypts a value with the key that has this id.
  String seal(String name, String value, String keyId);
}
