package io.scheduleddb.web.endpoint;

import io.helidon.common.media.type.MediaType;
import io.helidon.common.media.type.MediaTypes;
import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.metrics.api.BuiltInMeterNameFormat;
import io.helidon.metrics.api.MeterRegistry;
import io.helidon.metrics.api.MeterRegistryFormatter;
import io.helidon.metrics.api.MetricsConfig;
import io.helidon.metrics.api.MetricsFactory;
import io.helidon.metrics.api.ScopingConfig;
import io.helidon.metrics.api.SystemTagsManager;
import io.helidon.metrics.spi.MeterRegistryFormatterProvider;
import io.helidon.service.registry.Services;
import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/// `GET /metrics`: formats the registry with its provider's formatter.
///
/// Helidon's observe feature would serve the same text, but it also runs a filter on every request,
/// which adds a request context and updates two meters.
///
/// @param before runs before each scrape, to sample the node's state
public record MetricsEndpoint(MeterRegistry registry, MetricsConfig config, Runnable before) {
  private static final Header PROMETHEUS =
      HeaderValues.createCached(
          HeaderNames.CONTENT_TYPE, "text/plain; version=0.0.4; charset=utf-8");
  private static final Header OPEN_METRICS =
      HeaderValues.createCached(
          HeaderNames.CONTENT_TYPE, "application/openmetrics-text; version=1.0.0; charset=utf-8");

  /// Creates an endpoint for the process-wide registry.
  ///
  /// The `scope` label is disabled, because a meter's name already shows whether it is Helidon's.
  /// Helidon's meter names use snake case, as Prometheus recommends.
  public static MetricsEndpoint create() {
    MetricsConfig config =
        MetricsConfig.builder()
            .warnOnMultipleRegistries(false)
            .scoping(ScopingConfig.builder().clearTagName().build())
            .builtInMeterNameFormat(BuiltInMeterNameFormat.SNAKE)
            .build();
    MetricsFactory factory = Services.get(MetricsFactory.class);
    // Creating the factory installed Helidon's default labels. Creating the registry doesn't
    // replace them, so they are replaced here.
    SystemTagsManager.instance(config);
    return new MetricsEndpoint(factory.globalRegistry(config), config, () -> {});
  }

  /// Returns a copy that runs `before` ahead of each scrape.
  public MetricsEndpoint after(Runnable before) {
    return new MetricsEndpoint(registry, config, before);
  }

  public ApiResponse respond(ApiRequest exchange) {
    before.run();
    String accept = exchange.request().headers().values(HeaderNames.ACCEPT).toString();
    boolean open = accept.contains("application/openmetrics-text");
    String text = text(open ? MediaTypes.APPLICATION_OPENMETRICS_TEXT : MediaTypes.TEXT_PLAIN);
    return ApiResponse.ok(new JsonBuffer().raw(text)).typed(open ? OPEN_METRICS : PROMETHEUS);
  }

  private String text(MediaType type) {
    return ServiceLoader.load(MeterRegistryFormatterProvider.class).stream()
        .map(ServiceLoader.Provider::get)
        .map(p -> p.formatter(type, config, registry, Optional.empty(), List.of(), List.of()))
        .flatMap(Optional::stream)
        .findFirst()
        .flatMap(MeterRegistryFormatter::format)
        .map(Object::toString)
        .orElse("");
  }
}
