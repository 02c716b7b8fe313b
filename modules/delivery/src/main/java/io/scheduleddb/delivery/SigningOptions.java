package io.scheduleddb.delivery;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The keys with which the cluster authenticates its calls.
///
/// @param issuer the issuer of tokens; null if tokens are disabled
/// @param keys the cluster's keys, newest first
public record SigningOptions(@Nullable String issuer, Supplier<List<SigningKey>> keys) {
  /// The options of a cluster without keys.
  public static final SigningOptions NONE = new SigningOptions(null, List::of);
}
