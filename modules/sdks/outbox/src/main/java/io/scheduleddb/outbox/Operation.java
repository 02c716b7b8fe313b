package io.scheduleddb.outbox;

import io.scheduleddb.client.JsonObject;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The kinds of row in the table.
 *
 * <p>A relay of release 1.1 ignores the column {@code operation}, and takes every row with a body
 * for a create. Later operations are therefore <em>hidden</em> from it in two ways. They are
 * written with a {@code problem}, so that it skips them and keeps the later rows of their job
 * waiting. And their job is nested in the body, so that the server rejects it if someone makes that
 * relay retry the row. A hidden row counts as rejected only if its problem starts with {@link
 * #REJECTED}.
 */
enum Operation {
  CREATE(false),
  CANCEL(false),
  CREATE_IF_ABSENT(true),
  REPLACE(true),
  /** A create that may have to wait for a predecessor in a hidden row. */
  CREATE_DEPENDENT(true);

  static final String REJECTED = "rejected: ";

  private static final String WAITING = "waiting for an outbox newer than 1.1; do not discard";
  private static final String NESTED_JOB = "outbox_job";

  private final boolean isHidden;

  Operation(boolean isHidden) {
    this.isHidden = isHidden;
  }

  static Optional<Operation> find(String text) {
    return Stream.of(values()).filter(each -> each.text().equals(text)).findFirst();
  }

  /** Returns the value of the column {@code operation}. */
  String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  boolean isHidden() {
    return isHidden;
  }

  @Nullable String initialProblem() {
    return isHidden ? WAITING : null;
  }

  String body(JsonObject job) {
    return isHidden ? "{\"" + NESTED_JOB + "\":" + job + "}" : job.toString();
  }

  /** Reverses {@link #body}, or throws an {@link IllegalArgumentException}. */
  JsonObject job(@Nullable String body) {
    if (body == null) {
      throw new IllegalArgumentException("body is NULL; expected a JSON object");
    }
    JsonObject parsed = JsonObject.parse(body);
    if (isHidden && !(parsed.value(NESTED_JOB) instanceof Map)) {
      throw new IllegalArgumentException("body lacks the object \"" + NESTED_JOB + "\"");
    }
    return isHidden ? parsed.object(NESTED_JOB).orElseThrow() : parsed;
  }
}
