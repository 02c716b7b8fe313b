package io.scheduleddb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks how commands select a namespace, and the errors for a wrong one.
class NamespaceOptionsTest extends CommandLineTest {
  private static final String BILLING = "GET /namespaces/billing/jobs?limit=500";

  @TempDir private Path folder;

  /// Runs a command and returns the namespace of its first request.
  private String asked(String... words) {
    requests.clear();
    responses.put("GET /jobs?limit=500", "{}");
    for (String name : List.of("billing", "shop", "support")) {
      responses.put("GET /namespaces/" + name + "/jobs?limit=500", "{}");
    }
    assertEquals(0, run(words), this::err);
    return requests.getFirst().replaceFirst("GET (/namespaces/)?(.*?)/?jobs.*", "$2");
  }

  @Test
  void theOptionOverridesTheVariableWhichOverridesTheContext() {
    environment.put("SCHEDULED_DB_CONFIG", folder.resolve("config.yaml").toString());
    String url = String.valueOf(environment.remove("SCHEDULED_DB_URL"));
    assertEquals(0, run("contexts", "set", "a", "-s", url, "-n", "billing"));
    assertEquals(0, run("contexts", "set", "b", "-s", url));
    assertEquals("billing", asked("jobs", "list"));
    assertEquals("", asked("jobs", "list", "-n", "default"));
    environment.put("SCHEDULED_DB_NAMESPACE", "shop");
    assertEquals("shop", asked("jobs", "list"));
    assertEquals("billing", asked("jobs", "list", "--context", "a"));
    assertEquals("shop", asked("jobs", "list", "--context", "b"));
    assertEquals("support", asked("jobs", "list", "--context", "a", "-n", "support"));
    assertEquals("support", asked("-n", "support", "--context=a", "jobs", "list"));
  }

  @Test
  void clusterWideResourcesIgnoreTheNamespace() {
    environment.put("SCHEDULED_DB_NAMESPACE", "billing");
    responses.put("GET /session", "{\"name\":\"anna\",\"scopes\":[\"read\"]}");
    assertEquals(0, run("whoami"), this::err);
    responses.put("GET /debug/cluster", "{\"servers\":[]}");
    assertEquals(0, run("cluster", "status"), this::err);
  }

  @Test
  void aListOfAllNamespacesStartsWithANamespaceColumn() {
    responses.put(
        "GET /namespaces/-/secrets?limit=500",
        "{\"secrets\":[{\"name\":\"crm\"},{\"name\":\"crm\",\"namespace\":\"billing\"}]}");
    assertEquals(0, run("secrets", "list", "-A"), this::err);
    assertEquals(
        """
        NAMESPACE   NAME   UPDATED-AT
        default     crm    -
        billing     crm    -
        """,
        out());
    assertEquals(0, run("-A", "secrets", "list"), this::err);
    assertEquals(64, run("secrets", "list", "-A", "-n", "billing"));
    // Another command would look these names up in its own namespace.
    assertEquals(64, run("secrets", "list", "-A", "-o", "name"));
  }

  @Test
  void anUnknownNamespaceErrorListsTheExistingOnes() {
    responses.put("GET /namespaces?limit=21", "{\"namespaces\":[{\"name\":\"billing\"}]}");
    assertEquals(1, run("jobs", "pause", "a", "b", "-n", "biling"));
    assertEquals(
        "scheduled-db: namespace \"biling\" not found. Available namespaces: billing\n", err());
    assertEquals(64, run("jobs", "list", "-n", "Billing"));
    assertTrue(err().contains("lowercase"), this::err);
    assertEquals(64, run("jobs", "next", "a", "-n", "billing"));
    assertTrue(err().contains("--namespace"), this::err);
  }

  @Test
  void anAccessErrorNamesTheNamespacesOfTheKey() {
    responses.put("GET /jobs?limit=500", "403 {\"detail\":\"not here\"}");
    responses.put("GET /session", "{\"namespaces\":[\"billing\"]}");
    assertEquals(1, run("jobs", "list"));
    assertEquals(
        "scheduled-db: you have no access to namespace \"default\". Add -n billing\n", err());
  }

  /// Otherwise, forgetting -n would duplicate the jobs in another namespace.
  @Test
  void aFileFromAnotherNamespaceRequiresTheOption() throws IOException {
    Path file = Files.writeString(folder.resolve("a.yaml"), "{id: a, namespace: billing}");
    assertEquals(65, run("apply", "-f", file.toString()));
    assertEquals(65, run("jobs", "create", "-f", file.toString()));
    assertTrue(err().contains("Add -n billing"), this::err);
    responses.put("POST /namespaces/shop/jobs", "{\"id\":\"a\"}");
    assertEquals(0, run("jobs", "create", "-f", file.toString(), "-n", "shop"), this::err);
  }

  @Test
  void aByteQuotaIsSetWithAUnitAndShownWithTheUsage() {
    String billing =
        "{\"name\":\"billing\",\"bytes\":1536,\"bytes_by_kind\":{},\"max_bytes\":1048576}";
    responses.put("GET /namespaces/billing", billing);
    responses.put("PUT /namespaces/billing", "{}");
    assertEquals(0, run("namespaces", "set", "billing", "--max-bytes", "2GiB"), this::err);
    assertEquals("PUT /namespaces/billing {\"max_bytes\":2147483648}", requests.getLast());
    assertEquals(0, run("namespaces", "set", "billing", "--max-bytes", "5MB"), this::err);
    assertEquals("PUT /namespaces/billing {\"max_bytes\":5000000}", requests.getLast());
    assertEquals(0, run("namespaces", "set", "billing", "--max-bytes", "none"), this::err);
    assertEquals("PUT /namespaces/billing {\"max_bytes\":null}", requests.getLast());
    assertEquals(0, run("namespaces", "get", "billing"), this::err);
    assertTrue(out().contains("1.5KiB") && out().contains("1MiB"), this::out);
    run("namespaces", "set", "billing", "--max-bytes", "5m");
    assertTrue(err().contains("--max-bytes: \"5m\" must be"), this::err);
  }

  @Test
  void omittedLimitsAreKept() {
    String billing = "{\"name\":\"billing\",\"jobs\":3,\"max_jobs\":9,\"concurrency\":2}";
    responses.put("GET /namespaces/billing", billing);
    responses.put("PUT /namespaces/billing", "{}");
    assertEquals(
        0,
        run("namespaces", "set", "billing", "--create-rate", "100/s", "--concurrency", "none"),
        this::err);
    assertEquals(
        "PUT /namespaces/billing {\"max_jobs\":9,\"concurrency\":null,\"create_rate\":{\"starts\":100,\"per\":\"1s\"}}",
        requests.getLast());
    responses.put("GET /namespaces?limit=500", "{\"namespaces\":[" + billing + "]}");
    assertEquals(0, run("namespaces"), this::err);
    assertTrue(out().contains("billing   active   3      9"), this::out);
  }

  @Test
  void deletingANamespaceWithJobsRequiresForce() {
    responses.put("GET /namespaces/billing", "{\"jobs\":3}");
    assertEquals(1, run("namespaces", "delete", "billing"));
    assertTrue(err().contains("3 jobs. Add --force"), this::err);
    assertFalse(requests.toString().contains("DELETE"), requests::toString);
    responses.remove("GET /namespaces/billing");
    first.put("GET /namespaces/billing", "{\"jobs\":3,\"deleting\":true}");
    responses.put("DELETE /namespaces/billing?force=true", "202 {\"deleting\":true}");
    assertEquals(0, run("namespaces", "delete", "billing", "--force"), this::err);
    assertEquals("namespace/billing deleted with 3 jobs\n", out());
    assertEquals("GET /namespaces/billing", requests.getLast());
  }

  @Test
  void aKeyForSeveralNamespacesIsMadeInTheDefaultOne() {
    environment.put("SCHEDULED_DB_NAMESPACE", "billing");
    responses.put("POST /keys", "{\"key\":\"sdb_1\"}");
    assertEquals(
        0, run("keys", "create", "ci", "--role", "editor", "--for-namespaces", "a,b"), this::err);
    assertTrue(
        requests.getFirst().endsWith("\"role\":\"editor\",\"namespaces\":[\"a\",\"b\"]}"),
        requests::toString);
  }

  @Test
  void completesNamespacesAndTheirResources() {
    responses.put(
        "GET /namespaces?limit=100",
        "{\"namespaces\":[{\"name\":\"billing\"},{\"name\":\"shop\"}]}");
    assertEquals(0, run("__complete", "--", "jobs", "list", "-n", "b"));
    assertEquals("billing\n", out());
    responses.put("GET /namespaces/billing/queues?limit=100", "{\"queues\":[{\"name\":\"mail\"}]}");
    assertEquals(0, run("__complete", "--", "queues", "pause", "-n", "billing", ""));
    assertEquals("mail\n", out());
  }

  @Test
  @Tag("extended")
  void createsJobsAtTheRateThatTheNamespaceAllows() throws IOException {
    Path file = Files.writeString(folder.resolve("a.json"), "[{\"id\":\"a\"},{\"id\":\"b\"}]");
    String url = "POST /namespaces/billing/jobs/batch";
    String early = "{\"status\":429,\"problem\":{\"detail\":\"/1: create_rate is 1 in PT1S\"}}";
    first.put(url, "{\"results\":[{\"status\":201}," + early + "]}");
    responses.put(url, "{\"results\":[{\"status\":201}]}");
    responses.put("GET /namespaces/billing", "{\"max_jobs\":3,\"jobs\":1}");
    assertEquals(0, run("jobs", "create", "-f", file.toString(), "-n", "billing"), this::err);
    assertEquals("2 jobs created\n", out());
    assertEquals(
        "create_rate is 1 in PT1S. Sending the remaining jobs at the allowed rate\n", err());
    assertEquals(url + " [{\"id\":\"b\"}]", requests.getLast());

    responses.put("GET /namespaces/billing", "{\"max_jobs\":3,\"jobs\":3}");
    responses.put(url, "{\"results\":[{\"status\":201}," + early + "]}");
    assertEquals(1, run("jobs", "create", "-f", file.toString(), "-n", "billing"));
    assertEquals("create_rate is 1 in PT1S\n1 job refused\n", err());
  }

  @Test
  void retriesARateLimitedRequest() {
    first.put(BILLING, "429 {\"detail\":\"create_rate\"}");
    responses.put(BILLING, "{}");
    assertEquals(0, run("jobs", "list", "-n", "billing"), this::err);
    assertEquals(2, requests.size());
  }
}
