package io.scheduleddb.tracing;

import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// The destination and sampling of traces.
///
/// @param endpoint the collector's full URL, such as `http://collector:4318/v1/traces`
/// @param headers sent with each export; may contain secrets
/// @param timeout the limit for one export, including retries
/// @param resource the resource attributes, named by the semantic conventions
public record TracingOptions(
    URI endpoint,
    Map<String, String> headers,
    Duration timeout,
    Sampling sampling,
    Map<String, String> resource) {

  public TracingOptions {
    headers = Map.copyOf(headers);
    resource = Map.copyOf(resource);
    if (timeout.isNegative() || timeout.isZero()) {
      throw new IllegalArgumentException("tracing option timeout out of range: " + timeout);
    }
  }

  /// Returns a copy whose resource identifies this process.
  public TracingOptions of(String instance, String version) {
    Map<String, String> attributes = new HashMap<>(resource);
    attributes.put("service.instance.id", instance);
    attributes.put("service.version", version);
    return new TracingOptions(endpoint, headers, timeout, sampling, attributes);
  }

  /// Describes the options without the headers, which may contain secrets.
  @Override
  public String toString() {
    return "traces to " + endpoint + ", " + sampling;
  }

  /// Selects the traces that are recorded.
  ///
  /// @param ratio the fraction of root traces that ratio-based samplers record, from 0 to 1
  public record Sampling(Kind kind, double ratio) {
    public Sampling {
      if (!(ratio >= 0 && ratio <= 1)) {
        throw new IllegalArgumentException("tracing option ratio out of range: " + ratio);
      }
    }
  }

  /// OpenTelemetry's samplers. A parent-based sampler follows the sampling decision in the caller's
  /// `traceparent`. Without that header, `PARENTBASED_ALWAYS_ON` acts like `ALWAYS_ON`, and so on.
  public enum Kind {
    ALWAYS_ON,
    ALWAYS_OFF,
    TRACEIDRATIO,
    PARENTBASED_ALWAYS_ON,
    PARENTBASED_ALWAYS_OFF,
    PARENTBASED_TRACEIDRATIO;

    /// Returns whether this sampler uses the ratio.
    public boolean hasRatio() {
      return this == TRACEIDRATIO || this == PARENTBASED_TRACEIDRATIO;
    }
  }
}
