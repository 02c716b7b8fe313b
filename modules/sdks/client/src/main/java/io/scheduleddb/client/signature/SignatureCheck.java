package io.scheduleddb.client.signature;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a call is recent and was signed with a known key, according to Standard Webhooks 1.0.
 * It doesn't interpret the call's ID or body.
 *
 * @param tolerance the maximum difference between a call's timestamp and the receiver's clock
 */
public record SignatureCheck(List<SignatureKey> keys, Duration tolerance) {
  public static final Duration DEFAULT_TOLERANCE = Duration.ofMinutes(5);

  public SignatureCheck {
    keys = List.copyOf(keys);
    if (keys.isEmpty()) {
      throw new IllegalArgumentException("at least one verification key is required");
    }
  }

  /**
   * Creates a check with the default tolerance.
   *
   * @throws IllegalArgumentException if there is no key, or one is malformed
   */
  public static SignatureCheck of(List<String> keys) {
    return new SignatureCheck(keys.stream().map(SignatureKey::of).toList(), DEFAULT_TOLERANCE);
  }

  /**
   * Returns why a call is rejected, or null if it is valid. The first three arguments are the
   * headers {@code webhook-id}, {@code webhook-timestamp} and {@code webhook-signature}, or null if
   * they are missing.
   */
  public @Nullable String rejectionReason(
      @Nullable String id,
      @Nullable String time,
      @Nullable String signatures,
      byte[] body,
      Instant now) {
    if (signatures == null) {
      return "the call isn't signed: give the job, its queue or the nodes a signing_secret";
    }
    if (id == null || time == null) {
      return missingHeader(id == null ? "webhook-id" : "webhook-timestamp");
    }
    if (!time.matches("\\d{1,12}")) {
      return "webhook-timestamp is not a Unix time in seconds: \"" + time + "\"";
    }
    Duration age = Duration.between(Instant.ofEpochSecond(Long.parseLong(time)), now);
    if (age.abs().compareTo(tolerance) > 0) {
      return "the call was sent %d seconds %s, but the tolerance is %d seconds: it is a replay, or a clock is wrong"
          .formatted(
              age.abs().toSeconds(),
              age.isNegative() ? "in the future" : "ago",
              tolerance.toSeconds());
    }
    String head = id + "." + time + ".";
    List<String> given = List.of(signatures.trim().split(" +"));
    boolean isSigned =
        keys.stream()
            .anyMatch(key -> given.stream().anyMatch(each -> key.hasSigned(each, head, body)));
    return isSigned ? null : SignatureDiagnosis.of(keys, given, head, body);
  }

  /** Returns the message for a call without a required header. */
  public static String missingHeader(String name) {
    return "the call has no header "
        + name
        + ": it isn't from Scheduled-DB, or a proxy removed the header";
  }
}
