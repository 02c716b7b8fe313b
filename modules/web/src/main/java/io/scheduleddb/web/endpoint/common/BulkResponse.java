package io.scheduleddb.web.endpoint.common;

import io.scheduleddb.api.JsonBuffer;
import org.jspecify.annotations.Nullable;

/// Writes the members that end the response to one step of a bulk action or a scan.
public final class BulkResponse {
  private BulkResponse() {}

  /// Closes the object in `out`.
  ///
  /// @param cursor null after the last step
  public static JsonBuffer close(JsonBuffer out, boolean dryRun, @Nullable String cursor) {
    out.maybeText("next_cursor", cursor);
    if (dryRun) {
      out.name("dry_run").bool(true);
    }
    return out.close('}');
  }
}
