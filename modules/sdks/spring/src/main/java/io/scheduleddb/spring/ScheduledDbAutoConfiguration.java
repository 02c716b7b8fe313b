package io.scheduleddb.spring;

import io.scheduleddb.client.PayloadCodec;
import io.scheduleddb.client.ScheduledDbClient;
import java.util.List;
import java.util.Objects;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/** Configures the client and the embedded worker from the {@code scheduled-db} properties. */
@AutoConfiguration
@ConditionalOnProperty(name = "scheduled-db.enabled", havingValue = "true", matchIfMissing = true)
@EnableConfigurationProperties(ScheduledDbProperties.class)
@Import({
  OutboxConfiguration.class,
  StepRecordsConfiguration.class,
  TransactionConfiguration.class,
  ActuatorConfiguration.class
})
public final class ScheduledDbAutoConfiguration {
  ScheduledDbAutoConfiguration() {}

  @Bean
  static AsyncMethods scheduledDbAsyncMethods() {
    return new AsyncMethods();
  }

  @Bean
  static HiddenMethods scheduledDbHiddenMethods() {
    return new HiddenMethods();
  }

  /** It starts only if the client has no other URL, and stops after the client's users. */
  @Bean
  DevelopmentNode scheduledDbDevelopmentNode(
      Environment environment, ConfigurableListableBeanFactory beans) {
    return new DevelopmentNode(environment, Objects.requireNonNull(beans.getBeanClassLoader()));
  }

  @Bean
  @ConditionalOnMissingBean
  ScheduledDbClient scheduledDbClient(
      ScheduledDbProperties properties,
      ObjectProvider<ScheduledDbConnectionDetails> details,
      DevelopmentNode development,
      ObjectProvider<PayloadCodec> codec,
      BeanFactory beans) {
    // Docker Compose provides one bean for each node of a cluster.
    List<String> urls = details.orderedStream().flatMap(each -> each.getUrls().stream()).toList();
    if (urls.isEmpty()) {
      urls = properties.url().isEmpty() ? List.of(development.start()) : properties.url();
    }
    ScheduledDbClient.Builder builder =
        ScheduledDbClient.builder(urls.toArray(String[]::new))
            .namespace(properties.namespace())
            .timeLimit(properties.timeLimit())
            .payloadCodec(codec.getIfAvailable(() -> MapperCodecs.find(beans)));
    MicrometerSpans.find(beans).ifPresent(spans -> builder.traceparent(spans::current));
    String apiKey = properties.apiKey();
    if (apiKey != null && !apiKey.isBlank()) {
      builder.apiKey(apiKey);
    }
    if (properties.trust() != null) {
      builder.trust(properties.trust());
    }
    String bundle = properties.sslBundle();
    if (bundle != null && !bundle.isBlank()) {
      if (properties.trust() != null) {
        throw new IllegalStateException(
            "both scheduled-db.trust and scheduled-db.ssl-bundle are set; move the certificates to the"
                + " bundle's truststore");
      }
      builder.sslContext(beans.getBean(SslBundles.class).getBundle(bundle).createSslContext());
    }
    String proxy = properties.proxy();
    if (proxy != null && !proxy.isBlank()) {
      builder.proxy(proxy);
    }
    return builder.build();
  }

  @Bean
  ApplicationQueue scheduledDbQueue(
      ScheduledDbProperties properties, Environment environment, BeanFactory beans) {
    return ApplicationQueue.of(properties.queue(), environment, beans);
  }

  @Bean
  JobDeclarations scheduledDbDeclarations(ScheduledDbClient client, ApplicationQueue queue) {
    return new JobDeclarations(client, queue);
  }

  @Bean
  EmbeddedWorker scheduledDbWorker(
      ConfigurableListableBeanFactory beans,
      ScheduledDbClient client,
      ApplicationQueue queue,
      JobDeclarations declarations,
      ScheduledDbProperties properties) {
    return new EmbeddedWorker(beans, client, queue, declarations, properties.worker());
  }

  @Bean
  ScheduledDbJobs scheduledDbJobs(
      ScheduledDbClient client,
      ApplicationQueue queue,
      EmbeddedWorker worker,
      ObjectProvider<TransactionalOutbox> outbox) {
    return new ScheduledDbJobs(client, queue, worker::options, outbox.getIfAvailable());
  }
}
