package io.scheduleddb.delivery;

import io.scheduleddb.api.access.TokenAudiences;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The keys with which the cluster authenticates its calls.
///
/// @param issuer the issuer of tokens; null if tokens are disabled
/// @param keys the cluster's keys; if several use the same algorithm, only the first of them is
///   used to sign tokens
/// @param audiences the audiences that are reserved for some namespaces
public record SigningOptions(
    @Nullable String issuer, Supplier<List<SigningKey>> keys, TokenAudiences audiences) {
  /// The options of a cluster without keys.
  public static final SigningOptions NONE = new SigningOptions(null, List::of, TokenAudiences.NONE);
}
