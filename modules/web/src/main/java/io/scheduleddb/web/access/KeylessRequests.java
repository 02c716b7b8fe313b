package io.scheduleddb.web.access;

import io.helidon.metrics.api.Counter;
import io.scheduleddb.api.Event;
import io.scheduleddb.web.observe.MeterFactory;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// While API keys are optional, counts the requests that have no key, by client address. This shows
/// operators which clients still need a key.
public final class KeylessRequests {
  private static final String NAME = "scheduled_db_requests_without_key";
  private static final String DESCRIPTION =
      "Requests without an API key while AUTH is optional, by client address";

  /// Each address creates a time series, so addresses beyond this limit are counted together as
  /// `other`.
  private static final int MAX_ADDRESSES = 100;

  private final MeterFactory meterFactory;
  private final Map<String, Counter> counters = new ConcurrentHashMap<>();
  private final Counter others;

  public KeylessRequests(MeterFactory meterFactory) {
    this.meterFactory = meterFactory;
    this.others = meterFactory.counter(NAME, DESCRIPTION, "client", "other");
  }

  void count(String address) {
    Counter known = counters.get(address);
    if (known == null && counters.size() < MAX_ADDRESSES) {
      known = counters.computeIfAbsent(address, this::register);
    }
    (known == null ? others : known).increment();
  }

  private Counter register(String address) {
    Event.of("request-without-key")
        .with("client", address)
        .info("a client sent no API key; AUTH=required would reject its requests");
    return meterFactory.counter(NAME, DESCRIPTION, "client", address);
  }
}
