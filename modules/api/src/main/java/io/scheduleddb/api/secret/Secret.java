package io.scheduleddb.api.secret;

import io.scheduleddb.api.Invariant;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A stored secret. Its values can be decrypted only with the nodes' key.
///
/// @param values the encrypted values, newest first. After a rotation, the older values keep
///   signing calls for a while
public record Secret(String name, List<Sealed> values, Instant createdAt, Instant updatedAt) {
  /// The maximum length of a value, in characters.
  public static final int MAX_LENGTH = 4_096;

  /// The maximum number of values that sign calls at the same time. A rotation drops the oldest.
  public static final int MAX_VALUES = 10;

  /// A value encrypted by a [SecretCipher].
  ///
  /// @param until when it stops signing calls; null for the newest value
  public record Sealed(String text, @Nullable Instant until) {
    /// Returns whether this value signs calls at `now`.
    public boolean isValid(Instant now) {
      return until == null || now.isBefore(until);
    }

    /// Returns this value, valid until `end` at the latest.
    public Sealed expiringBy(Instant end) {
      return until != null && until.isBefore(end) ? this : new Sealed(text, end);
    }
  }

  public Secret {
    values = List.copyOf(values);
    Invariant.check(!values.isEmpty(), "a secret without a value", name);
  }

  /// Returns this secret with a new value. Earlier values sign calls until `end` at the latest.
  public Secret rotated(String sealed, Instant end, Instant now) {
    return with(sealed, values.stream().map(value -> value.expiringBy(end)).toList(), now);
  }

  /// Rotates the secret as log formats before 18 do: only the most recent of the earlier values is
  /// kept, and it expires at `end`.
  public Secret rotatedKeepingOne(String sealed, Instant end, Instant now) {
    return with(sealed, List.of(values.getFirst().expiringBy(end)), now);
  }

  /// Returns a copy whose values are `sealed`, followed by those of `previous` that are still valid
  /// at `now`.
  public Secret with(String sealed, List<Sealed> previous, Instant now) {
    Stream<Sealed> valid = previous.stream().filter(value -> value.isValid(now));
    List<Sealed> all =
        Stream.concat(Stream.of(new Sealed(sealed, null)), valid).limit(MAX_VALUES).toList();
    return new Secret(name, all, createdAt, now);
  }
}
