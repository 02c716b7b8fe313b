package io.scheduleddb.web.endpoint;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.service.TestClock;
import io.scheduleddb.api.service.TestClock.Moved;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.Endpoint;
import io.scheduleddb.web.resource.ClockForm;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/// The endpoints of a test node, which read and advance its clock.
public final class TestClockEndpoints {
  private final TestClock clock;

  public TestClockEndpoints(TestClock clock) {
    this.clock = clock;
  }

  public List<Endpoint> all() {
    return List.of(
        Endpoint.get("/test/clock", Set.of(), _ -> now(clock.now())),
        Endpoint.post("/test/clock", Set.of(), this::move),
        Endpoint.put("/test/call-duration", this::callsTake),
        Endpoint.post("/test/reset", Set.of(), this::reset));
  }

  private static ApiResponse now(Instant now) {
    return ApiResponse.ok(new JsonBuffer().open('{').name("now").instant(now).close('}'));
  }

  private ApiResponse move(ApiRequest exchange) {
    ClockForm form =
        ClockForm.read(exchange.content().text(), "advance", "now", "outage", "max_calls");
    Moved moved = clock.move(form.move());
    JsonBuffer out = new JsonBuffer().open('{').name("now").instant(moved.now());
    return ApiResponse.ok(out.name("calls").number(moved.calls()).close('}'));
  }

  private ApiResponse callsTake(ApiRequest exchange) {
    ClockForm form = ClockForm.read(exchange.content().text(), "url", "duration");
    clock.callsTake(form.url(), form.duration());
    return ApiResponse.noContent();
  }

  private ApiResponse reset(ApiRequest exchange) {
    return now(clock.reset(ClockForm.read(exchange.content().text(), "now").now));
  }
}
