package io.scheduleddb.server.config;

import io.scheduleddb.tracing.TracingOptions;
import io.scheduleddb.tracing.TracingOptions.Kind;
import io.scheduleddb.tracing.TracingOptions.Sampling;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Reads the tracing settings, which have OpenTelemetry's standard names.
///
/// Operators often set these variables for every process, including those that don't trace. They
/// therefore apply only when tracing is enabled, and never prevent startup: an invalid variable is
/// logged as a warning and treated as unset. If ignoring the variable would change how the
/// collector is contacted, tracing is disabled. Variables for metrics, logs and limits are ignored.
/// A flag is meant for this node specifically, so an invalid flag is rejected.
final class TracingSettings {
  private static final String PATH = "/v1/traces";
  private static final String URL =
      "a URL such as http://collector:4318, without user, query or fragment";

  /// Unsupported variables that affect how the collector is contacted.
  private static final List<String> UNSUPPORTED_VARIABLES =
      List.of(
          "OTEL_EXPORTER_OTLP_CERTIFICATE",
          "OTEL_EXPORTER_OTLP_CLIENT_CERTIFICATE",
          "OTEL_EXPORTER_OTLP_CLIENT_KEY",
          "OTEL_EXPORTER_OTLP_TRACES_CERTIFICATE",
          "OTEL_EXPORTER_OTLP_TRACES_CLIENT_CERTIFICATE",
          "OTEL_EXPORTER_OTLP_TRACES_CLIENT_KEY",
          "OTEL_EXPORTER_OTLP_TRACES_HEADERS",
          "OTEL_EXPORTER_OTLP_TRACES_PROTOCOL",
          "OTEL_EXPORTER_OTLP_TRACES_TIMEOUT");

  private static final String OTLP = "otlp";
  private static final String TRACE_CONTEXT = "tracecontext";
  private static final String SERVICE_NAME = "service.name";
  private static final long TIMEOUT_MILLIS = 10_000;

  private final SettingSource settings;
  private final List<String> warnings = new ArrayList<>();

  private TracingSettings(SettingSource settings) {
    this.settings = settings;
  }

  /// The parsed settings.
  ///
  /// @param options the tracing options, or null if tracing is off
  /// @param warnings messages for the operator about ignored variables
  record Read(@Nullable TracingOptions options, List<String> warnings) {}

  /// @throws InvalidSettingException if a flag is invalid
  static Read read(SettingSource settings) {
    TracingSettings reading = new TracingSettings(settings);
    TracingOptions options = reading.orNoTraces();
    return new Read(options, List.copyOf(reading.warnings));
  }

  private @Nullable TracingOptions orNoTraces() {
    try {
      return options();
    } catch (InvalidSettingException e) {
      warnOrThrow(e, "tracing is disabled");
      return null;
    }
  }

  private @Nullable TracingOptions options() {
    URI endpoint = isOff() ? null : endpoint();
    if (endpoint == null) {
      return null;
    }
    settings.requireUnset(UNSUPPORTED_VARIABLES, "traces would be sent without it");
    require(Setting.OTEL_EXPORTER_OTLP_PROTOCOL, "http/protobuf");
    Map<String, String> headers = headers();
    orDefault(() -> require(Setting.OTEL_PROPAGATORS, TRACE_CONTEXT), TRACE_CONTEXT);
    long timeout =
        orDefault(
            () -> settings.number(Setting.OTEL_EXPORTER_OTLP_TIMEOUT, TIMEOUT_MILLIS, 1, 300_000),
            TIMEOUT_MILLIS);
    return new TracingOptions(
        endpoint, headers, Duration.ofMillis(timeout), sampling(), resource());
  }

  /// Returns the result of `reading`, or `otherwise` if the environment has an invalid value.
  private <T> T orDefault(Supplier<T> reading, T otherwise) {
    try {
      return reading.get();
    } catch (InvalidSettingException e) {
      warnOrThrow(e, "ignoring it");
      return otherwise;
    }
  }

  private void warnOrThrow(InvalidSettingException wrong, String consequence) {
    if (settings.isFlag(wrong.setting())) {
      throw wrong;
    }
    warnings.add(wrong.getMessage() + ": " + consequence);
  }

  private boolean isOff() {
    Truth disabled =
        orDefault(
            () -> settings.choice(Setting.OTEL_SDK_DISABLED, Truth.FALSE, Truth.class),
            Truth.FALSE);
    if (disabled == Truth.TRUE) {
      return true;
    }
    String value = settings.get(Setting.OTEL_TRACES_EXPORTER);
    List<String> exporters = value == null ? List.of(OTLP) : words(value);
    if (!exporters.contains(OTLP) && !exporters.equals(List.of("none"))) {
      throw InvalidSettingException.of(
          Setting.OTEL_TRACES_EXPORTER, String.valueOf(value), "otlp or none");
    }
    return !exporters.contains(OTLP);
  }

  private static List<String> words(String list) {
    return Arrays.stream(list.toLowerCase(Locale.ROOT).split(",")).map(String::strip).toList();
  }

  private @Nullable URI endpoint() {
    URI tracesEndpoint = url(Setting.OTEL_EXPORTER_OTLP_TRACES_ENDPOINT);
    URI base = tracesEndpoint == null ? url(Setting.OTEL_EXPORTER_OTLP_ENDPOINT) : null;
    return base == null
        ? tracesEndpoint
        : URI.create(base.toString().replaceFirst("/+$", "") + PATH);
  }

  private @Nullable URI url(Setting setting) {
    String value = settings.get(setting);
    if (value == null) {
      return null;
    }
    try {
      URI uri = new URI(value);
      boolean http = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
      if (http && uri.getHost() != null && isBare(uri)) {
        return uri;
      }
    } catch (URISyntaxException e) {
      // Rejected below, like any other invalid URL.
    }
    throw value.contains("@")
        ? InvalidSettingException.ofSecret(setting, URL)
        : InvalidSettingException.of(setting, value, URL);
  }

  private static boolean isBare(URI uri) {
    return uri.getRawUserInfo() == null
        && uri.getRawQuery() == null
        && uri.getRawFragment() == null;
  }

  /// Returns `known`, the only supported value. Throws if the setting is a list that doesn't
  /// include it.
  private String require(Setting setting, String known) {
    String value = settings.get(setting);
    if (value != null && !words(value).contains(known)) {
      throw InvalidSettingException.of(setting, value, known);
    }
    return known;
  }

  private Sampling sampling() {
    Kind usual = Kind.PARENTBASED_ALWAYS_ON;
    Kind kind =
        orDefault(() -> settings.choice(Setting.OTEL_TRACES_SAMPLER, usual, Kind.class), usual);
    return new Sampling(kind, kind.hasRatio() ? orDefault(this::ratio, 1.0) : 1);
  }

  private double ratio() {
    String value = settings.get(Setting.OTEL_TRACES_SAMPLER_ARG);
    if (value == null) {
      return 1;
    }
    boolean number = value.matches("\\d?\\.?\\d{1,15}");
    double ratio = number ? Double.parseDouble(value) : -1;
    if (ratio < 0 || ratio > 1) {
      throw InvalidSettingException.of(
          Setting.OTEL_TRACES_SAMPLER_ARG, value, "a number, 0 to 1, such as 0.05");
    }
    return ratio;
  }

  private Map<String, String> headers() {
    String value = settings.get(Setting.OTEL_EXPORTER_OTLP_HEADERS);
    Map<String, String> headers = value == null ? Map.of() : BaggageParser.read(value);
    if (headers == null || headers.values().stream().anyMatch(TracingSettings::breaksALine)) {
      throw InvalidSettingException.ofSecret(
          Setting.OTEL_EXPORTER_OTLP_HEADERS, BaggageParser.SHAPE);
    }
    return headers;
  }

  private static boolean breaksALine(String header) {
    return header.chars().anyMatch(c -> c < ' ' || c > '~');
  }

  private Map<String, String> resource() {
    Map<String, String> resource = new HashMap<>();
    resource.put(SERVICE_NAME, "scheduled-db");
    resource.putAll(orDefault(this::attributes, Map.of()));
    String service = settings.get(Setting.OTEL_SERVICE_NAME);
    if (service != null) {
      resource.put(SERVICE_NAME, service);
    }
    return resource;
  }

  private Map<String, String> attributes() {
    String value = settings.get(Setting.OTEL_RESOURCE_ATTRIBUTES);
    Map<String, String> attributes = value == null ? Map.of() : BaggageParser.read(value);
    if (attributes == null) {
      throw InvalidSettingException.of(
          Setting.OTEL_RESOURCE_ATTRIBUTES, String.valueOf(value), BaggageParser.SHAPE);
    }
    return attributes;
  }
}
