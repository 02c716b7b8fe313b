package io.scheduleddb.web.observe;

import io.scheduleddb.api.telemetry.Telemetry;

/// Implements the node's [Telemetry] with meters.
public final class Meters {
  private Meters() {}

  public static Telemetry in(MeterFactory maker) {
    return new Telemetry(
        new DeliveryMeters(maker),
        new LogMeters(maker),
        new StoreMeters(maker),
        new LinkMeters(maker));
  }
}
