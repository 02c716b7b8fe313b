package io.scheduleddb.api.secret;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import java.time.Instant;

/// Port for encrypting secrets before they are logged, and decrypting them for a call. All nodes of
/// a cluster have the same key.
public interface SecretCipher {
  /// The cipher of a node that has no key.
  SecretCipher NONE =
      new SecretCipher() {
        @Override
        public String seal(String name, String value) {
          throw missing();
        }

        @Override
        public String open(String name, String sealed) {
          throw missing();
        }

        @Override
        public boolean canOpen(String sealed) {
          return false;
        }

        private ProblemException missing() {
          return new ProblemException(
              Problem.Kind.CONFLICT, "this node has no key for secrets: set SECRETS_KEY_FILE");
        }
      };

  /// Encrypts the value of the secret `name` for storage.
  String seal(String name, String value);

  /// Decrypts a value.
  ///
  /// @throws ProblemException if this node doesn't have the key that encrypted it
  String open(String name, String sealed);

  /// Returns the cipher to use for storing the secret `name`, chosen so that the other nodes can
  /// decrypt the value. May block.
  ///
  /// @throws ProblemException if another node would be unable to decrypt it
  default SecretCipher forStorage(String name) {
    return this;
  }

  /// Returns whether this node has the key that a value was encrypted with. Doesn't decrypt the
  /// value.
  default boolean canOpen(String sealed) {
    return true;
  }

  /// Returns whether this node has the keys for all values of `secret` that are valid at `now`.
  default boolean canOpen(Secret secret, Instant now) {
    return secret.values().stream().allMatch(value -> !value.isValid(now) || canOpen(value.text()));
  }
}
