package io.scheduleddb.sdk.spring;

import static org.junit.jupiter.api.Assertions.assertTrue;
// real

import io.scheduleddb.client.NewJob;
import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.spring.ScheduledDbAutoConfiguration;
import io.scheduleddb.spring.ScheduledDbConnectionDetails;
import io.scheduleddb.spring.ScheduledDbJobs;
import java.lang.reflect.Constructor;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.mockito.Mockito;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.autoconfigure.service.connection.ConnectionDetailsFactories;
import org.springframework.boot.docker.compose.core.ImageReference;
import org.springframework.boot.docker.compose.core.RunningService;
import org.springframework.boot.docker.compose.service.connection.DockerComposeConnectionSource;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.boot.testcontainers.service.connection.ContainerConnectionSource;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.env.StandardEnvironment;
import org.testcontainers.containers.Container;

/// Has Spring Boot derive the URL from a service or a container. These are mocks that lead to a
/// node, so the test needs no Docker.
@Timeout(120)
class ConnectionDetailsIT {
  @RegisterExtension static final ScheduledDbExtension NODE = StarterSuite.NODE;

  private final URI node = URI.create(NODE.url());

  private static void assertConnects(Object source) {
    var details =
        new ConnectionDetailsFactories(null)
            .getConnectionDetails(source, true)
            .get(ScheduledDbConnectionDetails.class);
    try (var context = new AnnotationConfigApplicationContext()) {
      TestPropertyValues.of("scheduled-db.url=" + NODE.url() + "/overridden").applyTo(context);
      context.registerBean(
          ScheduledDbConnectionDetails.class, () -> (ScheduledDbConnectionDetails) details);
      context.register(ScheduledDbAutoConfiguration.class);
      context.refresh();
      context.getBean(ScheduledDbJobs.class).create(NewJob.manual().id("a"));
    }
    assertTrue(NODE.client().jobs().find("a").isPresent());
  }

  @Test
  void connectsToAComposeService() {
    RunningService service = Mockito.mock(RunningService.class, Mockito.RETURNS_DEEP_STUBS);
    Mockito.when(service.image()).thenReturn(ImageReference.of("scheduled-db:1.5.0"));
    Mockito.when(service.labels()).thenReturn(Map.of());
    Mockito.when(service.env()).thenReturn(Map.of());
    Mockito.when(service.host()).thenReturn(node.getHost());
    Mockito.when(service.ports().getTcp(8080)).thenReturn(node.getPort());

    assertConnects(
        BeanUtils.instantiateClass(
            DockerComposeConnectionSource.class.getDeclaredConstructors()[0],
            service,
            new StandardEnvironment()));
  }

  @Test
  void connectsToAServiceConnection() {
    Container<?> container = Mockito.mock(Container.class);
    Mockito.when(container.getHost()).thenReturn(node.getHost());
    Mockito.when(container.getMappedPort(8080)).thenReturn(node.getPort());
    Constructor<?> constructor =
        Stream.of(ContainerConnectionSource.class.getDeclaredConstructors())
            .filter(each -> List.of(each.getParameterTypes()).contains(ServiceConnection.class))
            .findFirst()
            .orElseThrow();
    Map<Class<?>, Object> arguments =
        Map.of(
            String.class,
            "scheduled-db",
            Class.class,
            Container.class,
            ServiceConnection.class,
            MergedAnnotation.of(ServiceConnection.class).synthesize(),
            Supplier.class,
            (Supplier<?>) () -> container);

    assertConnects(
        BeanUtils.instantiateClass(
            constructor, Stream.of(constructor.getParameterTypes()).map(arguments::get).toArray()));
  }
}
