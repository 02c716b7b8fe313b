package io.scheduleddb.testkit.model;

import io.scheduleddb.api.job.JobId;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// A reference model of the jitter offset, independent of the product's code. It computes 64-bit
/// FNV-1a and the MurmurHash3 finalizer from their definitions, with unsigned integers.
public final class NaiveJitter {
  private static final BigInteger SIZE = BigInteger.ONE.shiftLeft(64);
  private static final BigInteger BASIS = new BigInteger("14695981039346656037");
  private static final BigInteger PRIME = new BigInteger("1099511628211");

  private NaiveJitter() {}

  /// Returns the job's offset, or zero if it has no jitter.
  public static Duration of(JobId id, @Nullable Duration jitter) {
    if (jitter == null) {
      return Duration.ZERO;
    }
    BigInteger hash = BASIS;
    for (byte each : id.value().getBytes(StandardCharsets.UTF_8)) {
      hash = hash.xor(BigInteger.valueOf(each & 0xff)).multiply(PRIME).mod(SIZE);
    }
    hash = mixed(hash, "ff51afd7ed558ccd");
    hash = mixed(hash, "c4ceb9fe1a85ec53");
    hash = hash.xor(hash.shiftRight(33));
    return Duration.ofMillis(hash.mod(BigInteger.valueOf(jitter.toMillis())).longValueExact());
  }

  private static BigInteger mixed(BigInteger hash, String factor) {
    return hash.xor(hash.shiftRight(33)).multiply(new BigInteger(factor, 16)).mod(SIZE);
  }
}
