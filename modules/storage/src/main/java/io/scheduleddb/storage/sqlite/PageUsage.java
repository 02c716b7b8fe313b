package io.scheduleddb.storage.sqlite;

/// How the pages of a database are used.
///
/// @param pageSize in bytes
/// @param pages all pages, including the free ones
/// @param shrinkable whether free pages can be returned to the file system in place; false for
///   stores that release 1.0 or earlier created
public record PageUsage(int pageSize, long pages, long freePages, boolean shrinkable) {
  public static PageUsage of(Session session) {
    return new PageUsage(
        Integer.parseInt(session.ask("PRAGMA page_size")),
        Long.parseLong(session.ask("PRAGMA page_count")),
        Long.parseLong(session.ask("PRAGMA freelist_count")),
        !session.ask("PRAGMA auto_vacuum").equals("0"));
  }

  public long freeBytes() {
    return freePages * pageSize;
  }

  public long usedBytes() {
    return (pages - freePages) * pageSize;
  }
}
