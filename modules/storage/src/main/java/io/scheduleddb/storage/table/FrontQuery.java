package io.scheduleddb.storage.table;

import io.scheduleddb.api.store.Front;
import io.scheduleddb.storage.sqlite.SqlStatement;
import java.util.Collections;

/// The SQL for a [Front].
final class FrontQuery {
  private static final long NO_NAMESPACE = -1;

  private FrontQuery() {}

  /// Returns the condition on the namespace of the job whose number is in `column`.
  static String without(String column) {
    return "%s >> %d NOT IN (%s)"
        .formatted(
            column, Front.JOB_BITS, String.join(", ", Collections.nCopies(Front.MAX_WITHOUT, "?")));
  }

  /// Binds the parameters of [#without], and then the limit.
  static SqlStatement bind(SqlStatement query, Front front) {
    for (int i = 0; i < Front.MAX_WITHOUT; i++) {
      query.number(i < front.without().size() ? front.without().get(i) : NO_NAMESPACE);
    }
    return query.number(front.limit());
  }

  /// Like [#bind], after the latest time.
  static SqlStatement bindUntil(SqlStatement query, Front front) {
    return bind(query.instant(front.until()), front);
  }
}
