package io.scheduleddb.server.dev;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.QueueLimits;
import io.scheduleddb.client.Queues;
import io.scheduleddb.client.ScheduledDbClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The CLI, `apply` and the Java client set the same limits per key.
@Tag("extended")
class TenantLimitsTest {
  private static final String FILE =
      """
      queues:
        - name: crm
          order: fair
          key_concurrency: 2
          key_rate: {starts: 5, per: 1s}
          key_backoff: release
      """;
  private static final String ACME =
      FILE + "    key_overrides:\n      acme: {concurrency: 20, rate: {starts: 50, per: 1s}}\n";

  private ApplyFixture cli;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    cli = new ApplyFixture(directory);
  }

  @AfterEach
  void stop() {
    cli.close();
  }

  private String set(String options) {
    return cli.run("queues set crm " + options);
  }

  private void assertRefused(int status, String options, String expected) {
    String output = cli.run(status, "queues set crm " + options, "");
    assertTrue(output.contains(expected), output);
  }

  private void assertStored(String file) {
    assertEquals("queue/crm unchanged (dry run)\n", cli.apply("--dry-run", file));
  }

  @Test
  void theFlagsSetAndRemoveEachLimitOfAKey() {
    assertEquals(
        "queue/crm set\n",
        set("--order fair --key-concurrency 2 --key-rate 5/s --key-backoff release"));
    assertEquals(
        "queue/crm set; key acme has concurrency 20 and rate 50/1s\n",
        set("--key acme --key-concurrency 20 --key-rate 50/s"));
    assertStored(ACME);
    String explained = cli.run("queues explain crm");
    assertTrue(explained.lines().anyMatch(line -> line.matches("acme +20 +50/1s")), explained);
    assertTrue(set("--key acme --key-burst 9").endsWith("20 and rate 50/1s,burst=9\n"));
    assertTrue(set("--key acme --key-rate none").endsWith("has concurrency 20\n"));
    assertTrue(set("--key acme --key-concurrency none").endsWith("has no override\n"));
    assertStored(FILE);
    assertEquals("queue/crm set\n", set("--key-concurrency 0"));
    assertStored(FILE.replace("key_concurrency: 2", "key_concurrency: 0"));
  }

  @Test
  void anAmbiguousOrImpossibleOverrideNamesItsFlag() {
    cli.apply("", FILE);
    assertRefused(64, "--key acme", "--key needs a limit");
    assertRefused(64, "--key acme --concurrency 5", "--concurrency applies to the whole queue");
    assertRefused(64, "--key acme --key-rate 9/s --key-backoff hold", "--key-backoff applies to");
    assertRefused(64, "--key acme --key-burst 5", "--key-burst needs a rate");
    assertRefused(64, "--key acme --key-concurrency 0", "must be a positive integer");
    assertRefused(1, "--key Acme:a/b --key-concurrency 5000", "--key-concurrency");
    assertStored(FILE);
  }

  @Test
  void aFileThatDropsAnOverrideRemovesItAndAnExportKeepsIt() {
    cli.apply("", ACME + "      42: {concurrency: 3}\n      '007': {concurrency: 4}\n");
    assertStored(cli.run("queues list -o yaml"));
    assertEquals(
        "queue/crm changed\n  - key_overrides.007.concurrency: 4\n  - key_overrides.42.concurrency: 3\n",
        cli.apply("", ACME));
    assertStored(ACME);
    cli.apply("", FILE);
    assertFalse(cli.run("queues list -o yaml").contains("key_overrides"));
  }

  @Test
  void theJavaClientSetsAndRemovesOverrides() {
    Queues queues = ScheduledDbClient.builder(cli.url()).build().queues();
    Duration second = Duration.ofSeconds(1);
    QueueLimits limits =
        new QueueLimits().fair().keyConcurrency(2).keyRate(5, second).releaseKeyInBackoff();
    queues.set("crm", limits.keyConcurrency("acme", 20).keyRate("acme", 50, second));
    assertStored(ACME);
    queues.update("crm", new QueueLimits().keyRate("b", 7, second, 3));
    assertStored(ACME + "      b: {rate: {starts: 7, per: 1s, burst: 3}}\n");
    queues.update("crm", new QueueLimits().removeKeyOverride("acme").removeKeyOverride("b"));
    assertStored(FILE);
  }
}
