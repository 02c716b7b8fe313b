package io.scheduleddb.storage.image;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;

/// The free pages of a database file (sqlite.org/fileformat.html, 1.5). They still hold the deleted
/// rows, which must not end up in a backup.
final class FreeList {
  private static final int FIRST_TRUNK_OFFSET = 32;
  private static final int TRUNK_HEADER_BYTES = 8;

  private final BitSet trunks = new BitSet();
  private final BitSet leaves = new BitSet();

  private FreeList() {}

  /// Reads the free list. The file must not change during the call.
  static FreeList read(PageFile file, int pageSize, int pageCount) throws IOException {
    FreeList list = new FreeList();
    byte[] page = new byte[pageSize];
    ByteBuffer fields = ByteBuffer.wrap(page);
    file.read(1, page);
    for (int trunk = fields.getInt(FIRST_TRUNK_OFFSET); trunk != 0; trunk = fields.getInt(0)) {
      list.add(list.trunks, trunk, pageCount);
      file.read(trunk, page);
      int count = fields.getInt(Integer.BYTES);
      if (count < 0 || count > (pageSize - TRUNK_HEADER_BYTES) / Integer.BYTES) {
        throw new IOException("free list page " + trunk + " is damaged");
      }
      for (int i = 0; i < count; i++) {
        list.add(list.leaves, fields.getInt(TRUNK_HEADER_BYTES + i * Integer.BYTES), pageCount);
      }
    }
    return list;
  }

  private void add(BitSet kind, int page, int pageCount) throws IOException {
    if (page < 2 || page > pageCount || trunks.get(page) || leaves.get(page)) {
      throw new IOException("the free list is damaged: it contains page " + page);
    }
    kind.set(page);
  }

  /// Reads a page, with zeros instead of any deleted content.
  void readScrubbed(PageFile file, int number, byte[] page) throws IOException {
    if (leaves.get(number)) {
      Arrays.fill(page, (byte) 0);
      return;
    }
    file.read(number, page);
    if (trunks.get(number)) {
      int count = ByteBuffer.wrap(page).getInt(Integer.BYTES);
      Arrays.fill(page, TRUNK_HEADER_BYTES + count * Integer.BYTES, page.length, (byte) 0);
    }
  }
}
