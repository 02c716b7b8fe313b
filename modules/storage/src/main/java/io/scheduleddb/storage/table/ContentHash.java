package io.scheduleddb.storage.table;

import io.scheduleddb.api.Sha256;
import io.scheduleddb.storage.sqlite.Schema;
import io.scheduleddb.storage.sqlite.Session;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/// A digest of the content that replicas must share: every column of every table, in key order.
/// Each value is hashed with its type and length, so that the encoding is unambiguous. The database
/// files themselves can't be compared, because their bytes depend on how each replica batched the
/// log.
///
/// `spec.trace` is excluded. It only links a job to the trace of the request that created it, and
/// no replica's behavior depends on it. Nodes with schema 1 ignore it in the log, so after an
/// upgrade only some replicas have it.
///
/// Row checksums are excluded too, because they are derived from the content.
///
/// The digest consists of two hashes, written as `<base>-<additions>`. The base covers the tables
/// and columns of release 1.0 and equals the digest that 1.0 computes, so the nodes of a rolling
/// upgrade show the same value. The additions cover everything newer.
///
/// The [DigestLayout] of the database's own schema defines the rows, so that the digest of an old
/// backup can be recomputed. For the same reason, the encoding of values must never change.
public final class ContentHash {
  private final MessageDigest digest = Sha256.newDigest();
  private final ByteBuffer number = ByteBuffer.allocate(Long.BYTES);

  private ContentHash() {}

  /// Returns the digest in hexadecimal SHA-256. The session must be entered, and its transaction
  /// stays open.
  public static String of(Session session) {
    return new ContentHash().content(session);
  }

  /// Returns a digest that covers the rows of `query` first, and then the content of the store.
  public static String of(Session session, String query) {
    ContentHash hash = new ContentHash();
    session.forEachRow(query, values -> hash.row(values, 0, values.length));
    return hash.content(session);
  }

  private String content(Session session) {
    DigestLayout layout = DigestLayout.of(Schema.version(session));
    ContentHash additions = new ContentHash();
    for (DigestLayout.Table table : layout.tables()) {
      if (table.isOptional() && session.sql(table.query()).first(_ -> true) == null) {
        continue;
      }
      if (table.baseColumns() > 0) {
        text(table.name());
      }
      additions.text(table.name());
      boolean hasSplitSpecs = table.name().equals("spec") && !Schema.hasOldRows(session);
      session.forEachRow(
          table.query(),
          stored -> {
            @Nullable Object[] values = hasSplitSpecs ? SpecTable.withWholeBody(stored) : stored;
            int base = Math.min(table.baseColumns(), values.length);
            row(values, 0, base);
            additions.row(values, base, values.length);
          });
    }
    return layout.hasAdditions() ? hex() + "-" + additions.hex() : hex();
  }

  private String hex() {
    return HexFormat.of().formatHex(digest.digest());
  }

  private void row(@Nullable Object[] values, int from, int to) {
    if (from < to) {
      digest.update((byte) 'r');
    }
    for (int i = from; i < to; i++) {
      Object value = values[i];
      switch (value) {
        case null -> digest.update((byte) '0');
        case Number whole when whole instanceof Integer || whole instanceof Long -> {
          digest.update((byte) 'i');
          number(whole.longValue());
        }
        case Double real -> {
          digest.update((byte) 'd');
          number(Double.doubleToLongBits(real));
        }
        case byte[] bytes -> {
          digest.update((byte) 'b');
          number(bytes.length);
          digest.update(bytes);
        }
        default -> {
          digest.update((byte) 't');
          text(value.toString());
        }
      }
    }
  }

  private void number(long value) {
    digest.update(number.clear().putLong(value).flip());
  }

  private void text(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    number(bytes.length);
    digest.update(bytes);
  }
}
