package io.scheduleddb.spring;

import java.util.List;
import java.util.Objects;
import org.springframework.boot.docker.compose.core.RunningService;
import org.springframework.boot.docker.compose.service.connection.DockerComposeConnectionDetailsFactory;
import org.springframework.boot.docker.compose.service.connection.DockerComposeConnectionSource;

/**
 * Connects to a Docker Compose service. Spring Boot finds this class in {@code spring.factories}.
 */
final class ComposeConnectionFactory
    extends DockerComposeConnectionDetailsFactory<ScheduledDbConnectionDetails> {
  ComposeConnectionFactory() {
    super("scheduled-db");
  }

  @Override
  protected ScheduledDbConnectionDetails getDockerComposeConnectionDetails(
      DockerComposeConnectionSource source) {
    return new Details(source.getRunningService());
  }

  private static final class Details extends DockerComposeConnectionDetails
      implements ScheduledDbConnectionDetails {
    private final String url;

    Details(RunningService service) {
      super(service);
      String port = Objects.requireNonNullElse(service.env().get("HTTP_PORT"), "8080");
      url = "http://" + service.host() + ":" + service.ports().getTcp(Integer.parseInt(port));
    }

    @Override
    public List<String> getUrls() {
      return List.of(url);
    }
  }
}
