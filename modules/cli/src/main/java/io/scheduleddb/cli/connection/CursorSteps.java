package io.scheduleddb.cli.connection;

import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Terminal;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/// Follows the cursor of a request that works in steps.
public final class CursorSteps {
  private CursorSteps() {}

  /// Calls `send` with `url` and then with each `next_cursor`, and passes the responses to `each`.
  public static void forEach(
      RequestUrl url, Function<RequestUrl, ServerResponse> send, Consumer<JsonObject> each) {
    String cursor = null;
    do {
      JsonObject response = send.apply(url.and("cursor", cursor)).body();
      each.accept(response);
      cursor = JsonFields.text(response, "next_cursor");
    } while (!cursor.isEmpty());
  }

  /// Runs all steps, and returns the sum of each numeric field of the responses.
  ///
  /// @param counted the field that counts executions, whose sum is shown as progress
  public static ToLongFunction<String> sum(
      RequestUrl url,
      Function<RequestUrl, ServerResponse> send,
      String counted,
      Terminal terminal) {
    Map<String, Long> sums = new HashMap<>();
    forEach(
        url,
        step -> {
          terminal.progress("Executions so far", sums.getOrDefault(counted, 0L));
          return send.apply(step);
        },
        response ->
            response.forEach((name, value) -> {
              if (value instanceof JsonNumber number) {
                sums.merge(name, number.longValue(), Long::sum);
              }
            }));
    return name -> sums.getOrDefault(name, 0L);
  }
}
