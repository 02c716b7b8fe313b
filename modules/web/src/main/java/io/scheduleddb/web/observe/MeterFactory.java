package io.scheduleddb.web.observe;

import io.helidon.metrics.api.Counter;
import io.helidon.metrics.api.FunctionalCounter;
import io.helidon.metrics.api.Gauge;
import io.helidon.metrics.api.MeterRegistry;
import io.helidon.metrics.api.Tag;
import io.helidon.metrics.api.Timer;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;

/// Creates meters in one registry. Meters are registered at startup, so that a counter is scraped
/// at 0 and Prometheus includes its first increment in rates.
public record MeterFactory(MeterRegistry registry) {

  public Counter counter(String name, String description) {
    return registry.getOrCreate(Counter.builder(name).description(description));
  }

  public Counter counter(String name, String description, String label, String value) {
    return registry.getOrCreate(
        Counter.builder(name).description(description).tags(tags(label, value)));
  }

  /// Registers a counter whose value is read from `value` at each scrape.
  ///
  /// Micrometer keeps only a weak reference to the state object of such a counter, and freezes the
  /// counter once that object is garbage-collected. It keeps a strong reference to the function.
  /// The function therefore captures `value`, and the state object is `MeterFactory.class`, which
  /// is never collected.
  void counter(String name, String description, LongSupplier value) {
    registry.getOrCreate(
        FunctionalCounter.builder(name, MeterFactory.class, _ -> value.getAsLong())
            .description(description));
  }

  /// Creates one counter per enum constant, so that counting takes a single lookup.
  public <E extends Enum<E>> Map<E, Counter> counters(
      String name, String description, String label, Class<E> type, Function<E, String> text) {
    Map<E, Counter> all = new EnumMap<>(type);
    for (E each : Objects.requireNonNull(type.getEnumConstants())) {
      all.put(each, counter(name, description, label, text.apply(each)));
    }
    return all;
  }

  /// Creates a histogram in seconds.
  ///
  /// @param bounds the bucket boundaries, in milliseconds
  Timer timer(String name, String description, double... bounds) {
    return timer(name, description, List.of(), bounds);
  }

  public Timer timer(String name, String description, List<Tag> tags, double... bounds) {
    Duration[] buckets =
        Arrays.stream(bounds)
            .mapToObj(millis -> Duration.ofNanos(Math.round(millis * 1e6)))
            .toArray(Duration[]::new);
    return registry.getOrCreate(
        Timer.builder(name)
            .description(description)
            .tags(tags)
            .percentiles(new double[0])
            .buckets(buckets));
  }

  public Gauge<Double> gauge(String name, String description, DoubleSupplier value) {
    return gauge(name, description, List.of(), value);
  }

  Gauge<Double> gauge(
      String name, String description, String label, String text, DoubleSupplier value) {
    return gauge(name, description, tags(label, text), value);
  }

  private Gauge<Double> gauge(
      String name, String description, List<Tag> tags, DoubleSupplier value) {
    return registry.getOrCreate(
        Gauge.builder(name, value::getAsDouble).description(description).tags(tags));
  }

  private static List<Tag> tags(String label, String value) {
    return List.of(Tag.create(label, value));
  }
}
