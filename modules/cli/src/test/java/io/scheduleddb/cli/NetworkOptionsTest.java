package io.scheduleddb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The scripted server is its own proxy, so a request through the proxy has an absolute URL. The
/// TypeScript SDK's `proxies.test.ts` runs the CLI with tunnels and certificates.
class NetworkOptionsTest extends CommandLineTest {
  private String url() {
    return "http://" + environment.get("SCHEDULED_DB_URL");
  }

  @Test
  void anEmptyOptionOverridesTheProxyOfAVariableOrContext(@TempDir Path folder) {
    environment.put("SCHEDULED_DB_CONFIG", folder.resolve("config.yaml").toString());
    assertEquals(0, run("contexts", "set", "a", "--server", url(), "--proxy", url()));
    run("jobs", "get", "x", "--context", "a");
    assertEquals(0, run("contexts", "set", "a", "--proxy", ""));
    run("jobs", "get", "x", "--context", "a");
    environment.put("SCHEDULED_DB_PROXY", url());
    run("jobs", "get", "x");
    run("jobs", "get", "x", "--proxy", "");
    run("jobs", "get", "x", "--context", "a");
    String proxied = "GET " + url() + "/jobs/x";
    assertEquals(List.of(proxied, "GET /jobs/x", proxied, "GET /jobs/x", proxied), requests);
  }

  @Test
  void invalidOptionsAreRejectedBeforeAnyRequest() {
    assertEquals(64, run("jobs", "list", "--proxy", "socks5://ada:hunter22@localhost"));
    assertFalse(err().contains("hunter22"), err());
    assertEquals(64, run("jobs", "list", "--client-key", "a.key"));
    assertTrue(err().contains("add --client-cert"), err());
    assertEquals(
        64, run("jobs", "list", "-s", url().replace("http", "https"), "--client-cert", "no.crt"));
    assertTrue(err().contains("no.crt"), err());
    assertEquals(List.of(), requests);
  }
}
