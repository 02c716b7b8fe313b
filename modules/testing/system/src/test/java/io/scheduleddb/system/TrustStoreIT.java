package io.scheduleddb.system;

import static io.scheduleddb.system.NodeUnderTest.IMAGE;
import static io.scheduleddb.system.NodeUnderTest.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ExternalProgram;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.cluster.TestAuthority;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The image trusts the CAs of the machine that runs it, not of the one that built it.
class TrustStoreIT {
  @TempDir private Path folder;

  @Test
  void theImageHasNoCaCertificates() {
    assertFalse(Files.exists(IMAGE.resolve("lib/security/cacerts")));
  }

  @Test
  void theNodeAndTheCommandLineTrustWhatSslCertFileNames() throws Exception {
    Prerequisites.require(ExternalProgram.OPENSSL);
    TestAuthority authority = new TestAuthority(folder.resolve("ca"));
    Map<String, String> settings = new HashMap<>(authority.certify("n1"));
    settings.put("SSL_CERT_FILE", authority.certificate().toString());
    settings.put("SSL_CERT_DIR", "");
    try (ServerProcess node = ServerProcess.started(IMAGE, folder, settings)) {
      node.awaitHealthy(WAIT_TIMEOUT);
      assertTrue(
          node.output().contains("source=" + authority.certificate() + " count=1"), node::output);
      String job =
          "{\"id\":\"a\",\"delay\":\"0s\",\"webhook_method\":\"GET\",\"webhook_url\":\"%s/health\"}"
              .formatted(node.url());
      assertEquals(201, node.api().post("/jobs", job).status());
      Await.within(WAIT_TIMEOUT)
          .until(
              "the job completes",
              () -> node.api().get("/jobs/a").body().contains("\"status\":\"completed\""),
              node::output);
      assertEquals(0, node.run(WAIT_TIMEOUT, "jobs", "list", "-s", node.url()), node::output);

      node.set("SSL_CERT_FILE", "");
      assertEquals(69, node.run(WAIT_TIMEOUT, "jobs", "list", "-s", node.url()), node::output);
    }
  }
}
