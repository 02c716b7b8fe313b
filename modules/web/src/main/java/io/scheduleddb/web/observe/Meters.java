package io.scheduleddb.web.observe;

import io.scheduleddb.api.telemetry.Telemetry;

/// Implements the node's [Telemetry] with meters.
public final class Meters {
  private Meters() {}

  public static Telemetry in(MeterFactory meterFactory) {
    return new Telemetry(
        new DeliveryMeters(meterFactory),
        new LogMeters(meterFactory),
        new StoreMeters(meterFactory),
        new LinkMeters(meterFactory));
  }
}
