package io.scheduleddb.storage.table;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.codec.UnreadableMessageException;
import io.scheduleddb.api.job.IdOrigin;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.schema.JobSpecCodec;
import io.scheduleddb.api.schema.SplitSpec;
import io.scheduleddb.storage.sqlite.LongValues;
import io.scheduleddb.storage.sqlite.RowDeletion;
import io.scheduleddb.storage.sqlite.Session;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Stores job specs as encoded bytes ([SplitSpec]), plus separate columns for the fields that
/// queries search. The bytes always come from the current codec and are never copied from the log,
/// so that replicas with equal jobs store equal bytes.
final class SpecTable {
  private static final String INSERT = "INSERT " + CheckedTables.SPEC.into();
  private static final String FINGERPRINT =
      "SELECT fingerprint FROM spec WHERE number = ? AND fingerprint IS NOT NULL";
  private static final RowDeletion DELETE =
      new RowDeletion(CheckedTables.SPEC, "size", "WHERE number = ?");

  /// Precedes a hexadecimal fingerprint that is stored in binary. No UTF-8 text contains this byte.
  private static final String BINARY = "ff";

  /// Replaces [#BINARY] if the fingerprint begins with [IdOrigin#GENERATED].
  private static final String GENERATED = "fe";

  private static final HexFormat HEX = HexFormat.of();

  private final Session session;

  SpecTable(Session session) {
    this.session = session;
  }

  /// Stores a spec, and returns the length of its whole encoding.
  ///
  /// @param fingerprint the fingerprint of the request that created the job
  /// @param trace the trace context of that request
  int insert(long number, @Nullable String fingerprint, @Nullable String trace, JobSpec spec) {
    byte[] encoded = JobSpecCodec.bytes(spec);
    insert(
        number,
        trace,
        encoded,
        fingerprint,
        spec.schedule().zone(),
        spec.placement().queue(),
        spec.name());
    return encoded.length;
  }

  /// Stores the values of a row of [CheckedTables#OLD_SPEC].
  void insertOld(@Nullable Object[] row) {
    insert(
        (Long) requireNonNull(row[0]),
        (String) row[1],
        (byte[]) requireNonNull(row[2]),
        (String) row[3],
        (String) row[4],
        (String) row[5],
        (String) row[6]);
  }

  private void insert(
      long number,
      @Nullable String trace,
      byte[] encoded,
      @Nullable String fingerprint,
      @Nullable String zone,
      @Nullable String queue,
      @Nullable String name) {
    SplitSpec split = new SplitSpec(encoded);
    @Nullable Object[] row = {
      number,
      trace,
      split.body(),
      split.url(),
      split.handler(),
      (long) encoded.length,
      fingerprint == null ? null : pack(fingerprint),
      zone,
      queue,
      name
    };
    session.longValues().insert(INSERT, CheckedTables.SPEC, row, LongValues.UNSHARED);
  }

  @Nullable String fingerprint(long number) {
    return session.sql(FINGERPRINT).number(number).first(row -> unpack(row.bytes()));
  }

  /// Deletes a spec, and returns the length of its whole encoding.
  long delete(long number) {
    List<Long> sizes = DELETE.run(session, number);
    Invariant.check(sizes.size() == 1, "delete of a spec that isn't stored", number);
    return sizes.getFirst();
  }

  /// Converts a row of the digest's query to the values that schema 30 stored.
  static @Nullable Object[] withWholeBody(@Nullable Object[] row) {
    @Nullable Object[] whole = Arrays.copyOf(row, 7);
    whole[1] = row[1] instanceof byte[] packed ? unpack(packed) : null;
    if (row[6] instanceof byte[] body && row[8] instanceof String id) {
      try {
        whole[6] = JobSpecCodec.bytes(SplitSpec.join(id, body, (String) row[5], (String) row[7]));
      } catch (UnreadableMessageException e) {
        return row; // The digest then differs from that of an intact replica.
      }
    }
    return whole;
  }

  private static byte[] pack(String stored) {
    boolean isGenerated = stored.startsWith(IdOrigin.GENERATED);
    String fingerprint = isGenerated ? stored.substring(IdOrigin.GENERATED.length()) : stored;
    boolean isHex = fingerprint.length() % 2 == 0;
    for (int i = 0; i < fingerprint.length(); i++) {
      char c = fingerprint.charAt(i);
      isHex &= (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f');
    }
    return isHex
        ? HEX.parseHex((isGenerated ? GENERATED : BINARY) + fingerprint)
        : stored.getBytes(UTF_8);
  }

  private static String unpack(byte[] packed) {
    String hex = HEX.formatHex(packed);
    if (hex.startsWith(GENERATED)) {
      return IdOrigin.GENERATED + hex.substring(GENERATED.length());
    }
    return hex.startsWith(BINARY) ? hex.substring(BINARY.length()) : new String(packed, UTF_8);
  }
}
