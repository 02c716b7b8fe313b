package io.scheduleddb.web.observe;

import io.helidon.metrics.api.Gauge;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// A family of gauges that differ in the value of one label. Gauges are added and removed at
/// runtime.
final class DynamicGauges {
  private final MeterFactory meterFactory;
  private final String name;
  private final String description;
  private final String label;
  private final Map<String, Gauge<Double>> gauges = new HashMap<>();
  private final Map<String, Double> values = new ConcurrentHashMap<>();

  DynamicGauges(MeterFactory meterFactory, String name, String description, String label) {
    this.meterFactory = meterFactory;
    this.name = name;
    this.description = description;
    this.label = label;
  }

  /// Replaces the gauges with `now`, which maps label values to gauge values.
  synchronized void show(Map<String, Double> now) {
    values.putAll(now);
    now.keySet().forEach(text -> gauges.computeIfAbsent(text, this::make));
    gauges.keySet().removeIf(text -> !now.containsKey(text) && remove(text));
  }

  private Gauge<Double> make(String text) {
    return meterFactory.gauge(name, description, label, text, () -> values.getOrDefault(text, 0.0));
  }

  private boolean remove(String text) {
    Gauge<Double> gone = gauges.get(text);
    if (gone != null) {
      meterFactory.registry().remove(gone);
    }
    values.remove(text);
    return true;
  }
}
