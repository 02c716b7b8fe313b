package io.scheduleddb.storage;

import io.scheduleddb.api.Sha256;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;

/// Computes the SHA-256 of a backup's bytes, except for the bytes that store this hash.
///
/// The hash is the end of the last column of the only row of `backup_label`. SQLite fills a page
/// from its end, so the hash occupies the last bytes of that table's page. This is a storage format
/// and must never change.
final class BackupHash extends OutputStream {
  /// The length of the hash in hexadecimal.
  static final int LENGTH = 64;

  private final MessageDigest digest = Sha256.newDigest();
  private final long gapEnd;
  private long position;

  /// @param labelPage the number of the label's page, starting at 1
  BackupHash(int labelPage, int pageSize) {
    gapEnd = (long) labelPage * pageSize;
  }

  @Override
  public void write(int value) {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) {
    int before = Math.clamp(gapEnd - LENGTH - position, 0, length);
    int after = Math.clamp(gapEnd - position, 0, length);
    digest.update(bytes, offset, before);
    digest.update(bytes, offset + after, length - after);
    position += length;
  }

  /// Returns the hash of everything that was written, in hexadecimal.
  String finish() {
    return HexFormat.of().formatHex(digest.digest());
  }
}
