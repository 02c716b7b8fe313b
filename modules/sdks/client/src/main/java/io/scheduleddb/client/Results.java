package io.scheduleddb.client;

import org.jspecify.annotations.Nullable;

/**
 * Reads reported results, so that one that is missing because of its size is never taken for null.
 */
final class Results {
  private Results() {}

  static boolean isTruncated(JsonObject json) {
    return json.bool("result_truncated").orElse(false);
  }

  static boolean isOmitted(JsonObject json) {
    return json.bool("result_omitted").orElse(false);
  }

  static @Nullable Object read(JsonObject json) {
    // The start of a webhook's text response is still text, but the start of JSON is no longer
    // JSON.
    boolean isText =
        json.value("result") instanceof String text && !text.matches("(?s)\\s*[\\[{\"].*");
    if ((isTruncated(json) && !isText) || isOmitted(json)) {
      throw new ResultTooLargeException(
          "the result%s is not available, because %s"
              .formatted(
                  json.string("job_id").map(id -> " of the job \"" + id + "\"").orElse(""),
                  isTruncated(json)
                      ? "it was too large to store"
                      : "all results together are too large"));
    }
    return json.value("result");
  }
}
