package io.scheduleddb.storage.table;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.store.Front;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import org.jspecify.annotations.Nullable;

/// The range of job numbers of one namespace. Because each namespace has its own range, its jobs
/// are contiguous in every index without an extra column.
///
/// @param first the lowest number
/// @param last the highest number
public record JobNumbers(long first, long last) {
  /// The range of all jobs.
  public static final JobNumbers ALL = new JobNumbers(1, Long.MAX_VALUE);

  private static final int BITS = Front.JOB_BITS;
  private static final String NUMBER = "SELECT number FROM namespace WHERE name = ?";

  /// Returns the range of the namespace with this number.
  public static JobNumbers of(long namespace) {
    return new JobNumbers((namespace << BITS) + 1, ((namespace + 1) << BITS) - 1);
  }

  /// Returns the range of a namespace, or of all jobs if `name` is null. The range is empty if the
  /// namespace doesn't exist.
  public static JobNumbers of(@Nullable NamespaceName name, Session session) {
    if (name == null) {
      return ALL;
    }
    Long number = number(name, session);
    return number == null ? new JobNumbers(1, 0) : of(number);
  }

  /// Returns the number of a namespace, or null if it doesn't exist.
  static @Nullable Long number(NamespaceName name, Session session) {
    return name.isDefault()
        ? Long.valueOf(0)
        : session.sql(NUMBER).text(name.value()).first(Row::number);
  }

  /// Returns the number of a job's namespace.
  static long namespace(long job) {
    return job >> BITS;
  }

  /// Returns the number after which a page of these jobs starts.
  ///
  /// @param after the last number of the previous page, or 0 for the first page
  /// @param down whether the order is descending
  public long start(long after, boolean down) {
    if (down) {
      return after == 0 ? last : Math.min(after, last);
    }
    return Math.max(after, first - 1);
  }

  public boolean has(long job) {
    return job >= first && job <= last;
  }
}
