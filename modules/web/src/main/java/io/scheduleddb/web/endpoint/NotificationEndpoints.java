package io.scheduleddb.web.endpoint;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.service.NotificationService.TestResult;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.resource.NotificationTestForm;

/// The endpoint `POST /notifications/test`.
public final class NotificationEndpoints {
  private NotificationEndpoints() {}

  /// Responds with 200 whenever a call was attempted; `delivered` reports its result.
  public static ApiResponse test(ApiRequest exchange) {
    NotificationTestForm form = NotificationTestForm.read(exchange.content().text());
    TestResult test =
        exchange
            .parts()
            .services()
            .notifications()
            .test(exchange.namespace(), form.subject(exchange.namespace()), form.event());
    Attempt.Result result = test.result();
    JsonBuffer out = new JsonBuffer().open('{');
    out.name("delivered")
        .bool(result.errorType() == null)
        .name("format")
        .text(test.format().text());
    out.maybeText("url", test.url());
    if (result.httpStatus() != 0) {
      out.name("http_status").number(result.httpStatus());
    }
    out.maybeText("response_excerpt", result.excerpt());
    if (result.errorType() != null) {
      out.name("error_type").text(result.errorType().text());
    }
    out.maybeText("error_message", result.errorMessage());
    out.name("response_time_ms").number(result.responseTime().toMillis());
    return ApiResponse.ok(out.close('}'));
  }
}
