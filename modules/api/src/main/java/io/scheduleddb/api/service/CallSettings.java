package io.scheduleddb.api.service;

import io.scheduleddb.api.access.TokenAudiences;
import io.scheduleddb.api.job.JobNotices;
import org.jspecify.annotations.Nullable;

/// The node's settings for calls, which requests are checked against.
///
/// @param signingSecret the name of the secret in `SIGNING_SECRET`, or null
/// @param notices the cluster's default notification rules
public record CallSettings(
    TokenAudiences audiences, @Nullable String signingSecret, JobNotices notices) {
  /// The settings of a node on which none of them is set.
  public static final CallSettings NONE =
      new CallSettings(TokenAudiences.NONE, null, JobNotices.NONE);
}
