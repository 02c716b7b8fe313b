package io.scheduleddb.web.http;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.NamespaceName;

/// Reads and writes execution IDs, which have the form `<qualified job ID>@<epoch ms>`, with the
/// periods and the slash of the job ID percent-encoded.
public final class ExecutionIds {
  public static final String EXAMPLE = "nightly@1767323046006";

  private ExecutionIds() {}

  /// Writes `execution_id`, and `webhook_id`, which the SDKs and the CLI of 1.5 read.
  public static JsonBuffer write(String id, JsonBuffer out) {
    return out.name("execution_id").text(id).name("webhook_id").text(id);
  }

  /// Restores the percent-encoding of an ID, which it loses if it is pasted into a URL unchanged.
  public static String canonical(String id) {
    return id.replace(".", "%2E").replace("/", "%2F");
  }

  /// Returns the qualified job ID in `id`, without validating it.
  public static String job(String id) {
    int end = id.lastIndexOf('@');
    return (end < 0 ? id : id.substring(0, end)).replace("%2E", ".").replace("%2F", "/");
  }

  /// Returns the local name of the job in `id`, without validating it.
  static String localJob(String id) {
    return NamespaceName.local(job(id));
  }
}
