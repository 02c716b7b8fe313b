package io.scheduleddb.api.job;

import io.scheduleddb.api.JsonEscapes;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The conditions on a job that have no index, so a search for them is limited in time. Each is
/// null to match any job.
///
/// @param handler the exact name of the handler
/// @param payload a case-insensitive substring of the JSON payload. If it ends with the number of a
///   member, as `"customer":42` does, it must end where that number ends
/// @param anywhere a case-insensitive substring of the ID, name, URL, handler or JSON payload
/// @param worker the exact name of the worker with the latest lease. It isn't among the [Fields],
///   so the store checks it
public record ContentFilter(
    @Nullable String handler,
    @Nullable String payload,
    @Nullable String anywhere,
    @Nullable String concurrencyKey,
    @Nullable String uniqueKey,
    @Nullable String worker) {
  /// Matches every job.
  public static final ContentFilter ANY = new ContentFilter(null, null, null);

  /// A text that ends with a numeric value of a JSON member, or of the array that is its value.
  private static final Pattern ENDS_WITH_NUMBER = Pattern.compile("\": ?[\\[\\d.,e+-]*\\d$");

  public ContentFilter {
    payload = payload == null ? null : payload.toLowerCase(Locale.ROOT);
    anywhere = anywhere == null ? null : anywhere.toLowerCase(Locale.ROOT);
  }

  /// Creates a filter for any keys and worker.
  public ContentFilter(
      @Nullable String handler, @Nullable String payload, @Nullable String anywhere) {
    this(handler, payload, anywhere, null, null, null);
  }

  /// The searchable fields of a job. Headers are never searched, because they can hold credentials.
  ///
  /// @param payload JSON text; null if the job has none, or a binary one
  public record Fields(
      JobId id,
      @Nullable String name,
      @Nullable String url,
      @Nullable String handler,
      @Nullable String payload,
      @Nullable String concurrencyKey,
      @Nullable String uniqueKey) {
    public static Fields of(JobSpec spec) {
      Target target = spec.target();
      return new Fields(
          spec.id(),
          spec.name(),
          target.url(),
          target instanceof Target.Worker worker ? worker.handler() : null,
          target instanceof Target.Http http && http.isBinary() ? null : target.payload(),
          spec.placement().key(),
          spec.policies().uniqueKey());
    }

    /// Returns the fields of an execution.
    ///
    /// @param own the payload of its trigger, or null if it uses that of its job
    public Fields withPayload(@Nullable String own) {
      return own == null
          ? this
          : new Fields(id, name, url, handler, own, concurrencyKey, uniqueKey);
    }

    /// Returns whether the ID, name or URL contains a lowercase text.
    public boolean hasInNames(String text) {
      // Repeated searches would reveal a notification's URL one character at a time.
      return contains(id.name(), text)
          || contains(name, text)
          || (url != null && !id.isNotification() && contains(url, text));
    }

    private boolean hasInPayload(String text) {
      return payload != null
          && (containsJson(payload, text)
              || (payload.indexOf('\\') >= 0 && containsJson(JsonEscapes.decode(payload), text)));
    }
  }

  /// Returns a copy for any handler.
  public ContentFilter ofAnyHandler() {
    return new ContentFilter(null, payload, anywhere, concurrencyKey, uniqueKey, worker);
  }

  public boolean readsPayload() {
    return payload != null || anywhere != null;
  }

  public boolean readsKeys() {
    return concurrencyKey != null || uniqueKey != null;
  }

  public boolean matches(Fields job) {
    return (handler == null || handler.equals(job.handler))
        && (concurrencyKey == null || concurrencyKey.equals(job.concurrencyKey))
        && (uniqueKey == null || uniqueKey.equals(job.uniqueKey))
        && (payload == null || job.hasInPayload(payload))
        && (anywhere == null
            || job.hasInNames(anywhere)
            || contains(job.handler, anywhere)
            || job.hasInPayload(anywhere));
  }

  private static boolean contains(@Nullable String value, String text) {
    return value != null && value.toLowerCase(Locale.ROOT).contains(text);
  }

  private static boolean containsJson(String json, String text) {
    String lower = json.toLowerCase(Locale.ROOT);
    int at = lower.indexOf(text);
    if (at >= 0 && ENDS_WITH_NUMBER.matcher(text).find()) {
      while (at >= 0 && continuesNumber(lower, at + text.length())) {
        at = lower.indexOf(text, at + 1);
      }
    }
    return at >= 0;
  }

  private static boolean continuesNumber(String json, int index) {
    return index < json.length() && "0123456789.e".indexOf(json.charAt(index)) >= 0;
  }
}
