package io.scheduleddb.web.endpoint;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.service.DeliveryService;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.job.ControlForm;
import java.time.Instant;

/// The endpoints that pause and resume deliveries for the whole cluster.
public final class DeliveryEndpoints {
  private DeliveryEndpoints() {}

  public static ApiResponse state(ApiRequest request) {
    return response(request, service(request).state(request.awaitConsistency()));
  }

  public static ApiResponse pause(ApiRequest request) {
    String reason = ControlForm.read(request.content().text(), "reason").reason;
    return response(request, service(request).pause(reason));
  }

  public static ApiResponse resume(ApiRequest request) {
    var _ = ControlForm.read(request.content().text());
    return response(request, service(request).resume());
  }

  private static DeliveryService service(ApiRequest request) {
    return request.parts().services().deliveries();
  }

  private static ApiResponse response(ApiRequest request, DeliveryState state) {
    JsonBuffer out = new JsonBuffer().open('{');
    out.name("paused").bool(state instanceof DeliveryState.Paused);
    if (state instanceof DeliveryState.Paused pause) {
      out.name("paused_at").instant(pause.since());
      out.maybeText("reason", pause.reason());
    }
    Instant heldSince = service(request).heldSince();
    if (heldSince != null) {
      out.name("storage_hold_since").instant(heldSince);
    }
    return ApiResponse.ok(out.close('}'));
  }
}
