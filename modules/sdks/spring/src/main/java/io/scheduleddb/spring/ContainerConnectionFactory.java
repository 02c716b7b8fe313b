package io.scheduleddb.spring;

import java.util.List;
import org.springframework.boot.testcontainers.service.connection.ContainerConnectionDetailsFactory;
import org.springframework.boot.testcontainers.service.connection.ContainerConnectionSource;
import org.testcontainers.containers.Container;

/**
 * Connects to a {@code @ServiceConnection} container. Spring Boot finds this class in {@code
 * spring.factories}.
 */
final class ContainerConnectionFactory
    extends ContainerConnectionDetailsFactory<Container<?>, ScheduledDbConnectionDetails> {
  ContainerConnectionFactory() {
    super("scheduled-db");
  }

  @Override
  protected ScheduledDbConnectionDetails getContainerConnectionDetails(
      ContainerConnectionSource<Container<?>> source) {
    return new Details(source);
  }

  private static final class Details extends ContainerConnectionDetails<Container<?>>
      implements ScheduledDbConnectionDetails {
    Details(ContainerConnectionSource<Container<?>> source) {
      super(source);
    }

    @Override
    public List<String> getUrls() {
      Container<?> container = getContainer();
      int port = Integer.parseInt(container.getEnvMap().getOrDefault("HTTP_PORT", "8080"));
      return List.of("http://" + container.getHost() + ":" + container.getMappedPort(port));
    }
  }
}
