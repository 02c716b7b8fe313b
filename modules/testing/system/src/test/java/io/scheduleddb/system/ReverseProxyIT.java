package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.ExternalProgram;
import io.scheduleddb.testkit.cluster.NodePlace;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs each configuration in `docs/operations/reverse-proxy.md` in its proxy, without TLS and on a
/// free port.
@Timeout(180)
class ReverseProxyIT {
  private static final String PAGE = "docs/operations/reverse-proxy.md";
  private static final String PUBLIC_URL = "https://example.com/scheduler";
  private static final String JOB = "{\"delay\":\"1h\"}";

  @TempDir private Path folder;

  @Test
  void nginx() throws Exception {
    Prerequisites.require(ExternalProgram.NGINX);
    Path users = Files.writeString(folder.resolve("users"), "ada:{PLAIN}secret\n");
    // Use one process: under root, nginx workers run as a user who can't access this directory.
    String head =
        "daemon off; master_process off; pid DIR/pid; events {} http { access_log off;"
            + " client_body_temp_path DIR/b; proxy_temp_path DIR/p; fastcgi_temp_path DIR/f;"
            + " uwsgi_temp_path DIR/u; scgi_temp_path DIR/s;\n";
    String site =
        MarkdownPage.text(PAGE, "nginx")
            .replaceAll("ssl_certificate.*", "")
            .replace("/etc/nginx/scheduled-db.users", users.toString());
    int port = NodePlace.freePort();
    answersBelowAPath(
        port,
        head.replace("DIR", folder.toString()) + site.replace("443 ssl", "127.0.0.1:" + port) + "}",
        "nginx",
        "-e",
        "stderr",
        "-c");
  }

  @Test
  void caddy() throws Exception {
    Prerequisites.require(ExternalProgram.CADDY);
    int port = NodePlace.freePort();
    String site =
        MarkdownPage.text(PAGE, "caddyfile")
            .replace("example.com {", "http://127.0.0.1:" + port + " {");
    answersBelowAPath(
        port,
        "{\n\tadmin off\n\tauto_https off\n}\n" + site,
        "caddy",
        "run",
        "--adapter",
        "caddyfile",
        "--config");
  }

  private void answersBelowAPath(int port, String configuration, String... command)
      throws Exception {
    Map<String, String> settings = Map.of("PUBLIC_URL", PUBLIC_URL);
    try (ServerProcess node = ServerProcess.started(NodeUnderTest.IMAGE, folder, settings)) {
      node.awaitHealthy(NodeUnderTest.WAIT_TIMEOUT);
      String backend = URI.create(node.url()).getAuthority();
      Path file = folder.resolve("proxy.conf");
      Files.writeString(file, configuration.replace("127.0.0.1:8080", backend));
      List<String> line = new ArrayList<>(List.of(command));
      line.add(file.toString());
      ProcessBuilder proxy = new ProcessBuilder(line);
      proxy.environment().put("HOME", folder.toString());
      try (ListeningProgram _ = ListeningProgram.start(proxy, folder.resolve("proxy.log"), port);
          ApiClient client = new ApiClient("http://127.0.0.1:" + port)) {
        assertAnswers(client);
      }
    }
  }

  private static void assertAnswers(ApiClient client) throws Exception {
    String jobs = "/scheduler/jobs";
    assertEquals(401, client.get(jobs).status());
    String password =
        Base64.getEncoder().encodeToString("ada:secret".getBytes(StandardCharsets.UTF_8));
    Map<String, String> known = Map.of("Authorization", "Basic " + password);
    assertEquals(201, client.send("POST", jobs, JOB, known).status());
    String large = "[" + " ".repeat(2 << 20) + JOB + "]";
    assertEquals(200, client.send("POST", jobs + "/batch", large, known).status());
    String next = client.send("GET", jobs + "?limit=1", "", known).next();
    assertTrue(String.valueOf(next).startsWith(PUBLIC_URL + "/jobs?"), next);
  }
}
