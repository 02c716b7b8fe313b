package io.scheduleddb.web.endpoint.job;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.Headers;
import io.scheduleddb.web.http.ApiRequest;
import java.util.regex.Pattern;

/// Recognizes `Prefer: return=minimal` (RFC 7240). Older nodes ignore this header, whereas they
/// would reject an unknown query parameter.
final class MinimalResponse {
  private static final HeaderName PREFER = HeaderNames.create("Prefer");
  private static final Pattern MINIMAL =
      Pattern.compile("(?i)(?:^|,)\\s*+return\\s*+=\\s*+(?:minimal|\"minimal\")\\s*+(?:$|[,;])");

  private MinimalResponse() {}

  static boolean isPreferred(ApiRequest exchange) {
    Headers headers = exchange.request().headers();
    return headers.contains(PREFER) && MINIMAL.matcher(headers.get(PREFER).values()).find();
  }
}
