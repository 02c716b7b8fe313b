package io.scheduleddb.web.job;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.delivery.CallPreview;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.service.ExecutionService;

/// Writes the request of an attempt as JSON.
public final class AttemptRequestWriter {
  private AttemptRequestWriter() {}

  /// Writes the member `request`.
  public static void write(ExecutionService.AttemptRequest request, JsonBuffer out) {
    CallPreview call = request.call();
    out.name("request")
        .open('{')
        .name("attempt")
        .number(request.attempt())
        .name("sent")
        .bool(request.recorded());
    out.name("method").text(call.method()).name("url").text(call.url()).name("headers").open('[');
    for (Target.Header header : call.headers()) {
      out.open('{').name("name").text(header.name()).name("value").text(header.value()).close('}');
    }
    out.close(']');
    if (!call.body().isEmpty()) {
      out.name(call.binary() ? "body_base64" : "body").text(call.body());
    }
    if (request.jobChanged()) {
      out.name("job_changed").bool(true);
    }
    if (!request.certain()) {
      out.name("may_differ").bool(true);
    }
    out.close('}');
  }
}
