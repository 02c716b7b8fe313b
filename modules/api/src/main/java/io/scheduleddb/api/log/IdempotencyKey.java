package io.scheduleddb.api.log;

/// Identifies a repeated request.
///
/// @param value the client's key, which is bound to one request for 24 hours, across failovers
/// @param fingerprint a digest of the request's path and body; reusing the key with a different
///   fingerprint is rejected
public record IdempotencyKey(String value, String fingerprint) {}
