package io.scheduleddb.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.access.AccessMode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigurationTest {
  @TempDir Path folder;

  private static Configuration read(Map<String, String> environment, String... flags) {
    return Configuration.of(new SettingSource(List.of(flags), environment));
  }

  private static String refusal(Map<String, String> environment, String... flags) {
    return String.valueOf(
        assertThrows(InvalidSettingException.class, () -> read(environment, flags)).getMessage());
  }

  @Test
  void hasADefaultForEverything() {
    Configuration configuration = read(Map.of());
    assertEquals(8080, configuration.http().port());
    assertEquals(7000, configuration.raft().port());
    assertEquals(Duration.ofSeconds(10), configuration.slotGap());
    assertEquals("none", configuration.cluster().discovery().name());
    assertTrue(configuration.dataDirectory().endsWith("data"));
  }

  @Test
  void prefersFlagsToTheEnvironment() {
    Map<String, String> environment = Map.of("HTTP_PORT", "1111", "SLOT_GAP", "5s");
    Configuration configuration = read(environment, "--http-port", "2222", "--node-id=n-1");
    assertEquals(2222, configuration.http().port());
    assertEquals(Duration.ofSeconds(5), configuration.slotGap());
    assertEquals("n-1", configuration.node());
  }

  @ParameterizedTest
  @CsvSource({"1024,1024", "64KB,65536", "2 MB,2097152"})
  void readsSizes(String text, int bytes) {
    assertEquals(bytes, read(Map.of("MAX_REQUEST_BODY_SIZE", text)).limits().requestBytes());
  }

  @ParameterizedTest
  @CsvSource({
    "HTTP_PORT,80a",
    "HTTP_PORT,65536",
    "HTTP_PORT,-1",
    "TRACE_URL_TEMPLATE,https://example.com/trace",
    "TRACE_URL_TEMPLATE,https://{trace_id}/",
    "LOG_URL_TEMPLATE,javascript:alert(1)",
    "LOG_URL_TEMPLATE,https://{worker}/",
    "LOG_URL_TEMPLATE,https://example.com/{job}",
    "PUBLIC_URL,example.com",
    "PUBLIC_URL,https://example.com/?a=b",
    "PUBLIC_URL,https://me@example.com",
    "RAFT_PORT,65536",
    "OIDC_ISSUER,id.example.com",
    "SLOT_GAP,500ms",
    "SLOT_GAP,2h",
    "SLOT_GAP,10",
    "NODE_ID,a b",
    "DISCOVERY_STRATEGY,telepathy",
    "BOOTSTRAP_EXPECT,0",
    "BOOTSTRAP_EXPECT,8",
    "GOSSIP_PORT,0",
    "ELECTION_TIMEOUT,10ms",
    "LOG_LEVEL,loud",
    "LOG_FORMAT,xml",
    "MAX_IN_FLIGHT,0",
    "CATCH_UP_RATE,0",
    "CATCH_UP_RATE,many",
    "QUEUE_JOB_LIMIT,many",
    "MAX_REQUEST_BODY_SIZE,1GB",
    "MAX_EXECUTION_ATTEMPTS,101",
    "JOB_EXECUTION_TIMEOUT,2h",
    "EXECUTION_HISTORY_RETENTION,0s",
  })
  void refusesAWrongValueAndNamesIt(String name, String value) {
    String message = refusal(Map.of(name, value));
    assertTrue(message.contains(name) && message.contains("\"" + value + "\""), message);
    assertTrue(message.contains("must be"), message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"SCHEDULED_DB_HTTP_PORT", "SCHEDULED_DB_FOO", "API_KEYS_FILE"})
  void refusesANameThatItWouldIgnore(String name) {
    assertTrue(refusal(Map.of(name, "x")).contains(name));
  }

  @Test
  void expectsThreeNodesWhenDiscoveryIsEnabled() {
    assertEquals(1, read(Map.of()).cluster().expect());
    assertEquals(3, read(Map.of("DISCOVERY_STRATEGY", "static")).cluster().expect());
  }

  /// An operator who has secured the API may not know that the Raft port exposes the same jobs.
  @ParameterizedTest
  @CsvSource({
    "0.0.0.0, 0.0.0.0, required, true",
    "0.0.0.0, 0.0.0.0, optional, true",
    "0.0.0.0, 127.0.0.1, required, false",
    "127.0.0.1, 0.0.0.0, off, true",
    "127.0.0.1, ::1, off, false",
    "0.0.0.0, 0.0.0.0, off, false",
  })
  void warnsOfAnOpenRaftPort(String http, String raft, String auth, boolean warns)
      throws IOException {
    Path key = Files.writeString(folder.resolve("admin.key"), "a".repeat(64));
    Map<String, String> environment =
        Map.of(
            "HTTP_HOST", http, "RAFT_HOST", raft, "AUTH", auth, "ADMIN_KEY_FILE", key.toString());
    List<String> warnings = SecurityWarnings.of(read(environment));
    assertEquals(
        warns, warnings.stream().anyMatch(each -> each.contains("RAFT_PORT")), warnings::toString);
  }

  @Test
  void anIdentityProviderMakesAuthenticationRequired() {
    assertEquals(AccessMode.OFF, read(Map.of()).access().mode());
    String issuer = "https://id.example.com/";
    AccessSettings access = read(Map.of("OIDC_ISSUER", issuer)).access();
    assertEquals(AccessMode.REQUIRED, access.mode());
    assertEquals(issuer, Objects.requireNonNull(access.identity()).users().issuer());
    assertTrue(refusal(Map.of("OIDC_CLIENT_ID", "jobs")).contains("needs OIDC_ISSUER"));
    assertTrue(
        refusal(Map.of("OIDC_ISSUER", issuer, "ROLES_FILE", "/dev/null")).contains("ROLES_FILE"));
  }

  @Test
  void neverPublishesTheDashboardsClientSecret() {
    Map<String, String> environment =
        Map.of("OIDC_ISSUER", "https://id.example.com", "OIDC_CLI_CLIENT_SECRET_FILE", "/dev/null");
    assertTrue(refusal(environment).contains("needs an OIDC_CLI_CLIENT_ID that differs"));
  }

  @Test
  void theIdentityProviderUsesTheEgressProxyUnlessToldOtherwise() {
    Map<String, String> environment =
        Map.of("OIDC_ISSUER", "https://id.example.com", "EGRESS_PROXY", "http://proxy:3128");
    URI url = URI.create("https://id.example.com/keys");
    assertEquals("proxy:3128", "" + read(environment).access().identity().network().proxy(url));
    assertNull(read(environment, "--oidc-proxy=none").access().identity().network().proxy(url));
  }

  @Test
  void neverShowsTheToken() {
    String message = refusal(Map.of("CLUSTER_TOKEN", "sh rt"));
    assertTrue(message.contains("CLUSTER_TOKEN") && !message.contains("sh rt"), message);
    assertEquals("long-enough", read(Map.of("CLUSTER_TOKEN", "long-enough")).cluster().token());
  }

  @Test
  void refusesAFlagThatDoesNotExist() {
    assertTrue(refusal(Map.of(), "--htp-port", "1").contains("--htp-port"));
    assertTrue(refusal(Map.of(), "--port", "1").contains("did you mean --http-port or"));
    assertTrue(refusal(Map.of(), "--http-port").contains("no value"));
  }

  @Test
  void doesNotRepeatTheValueOfAMisspeltFlag() {
    String reported = refusal(Map.of(), "--cluster-tokn=hunter22");
    assertTrue(reported.contains("\"--cluster-tokn\"") && !reported.contains("hunter22"), reported);
  }

  @Test
  void ignoresWhatKubernetesSetsForAServiceOfOurName() {
    read(
        Map.of(
            "SCHEDULED_DB_SERVICE_HOST", "10.0.0.1",
            "SCHEDULED_DB_SERVICE_PORT_HTTP", "8080",
            "SCHEDULED_DB_PORT", "tcp://10.0.0.1:8080",
            "SCHEDULED_DB_PORT_8080_TCP_ADDR", "10.0.0.1",
            "SCHEDULED_DB_HEADLESS_SERVICE_HOST", "None"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ON_FAILURE_URL",
        "ON_SUCCESS_URL",
        "PUBLIC_URL",
        "LOG_URL_TEMPLATE",
        "TRACE_URL_TEMPLATE",
        "OIDC_ISSUER",
        "EGRESS_PROXY",
        "HTTP_ALLOWED_ORIGINS"
      })
  void refusesAUrlWithAComment(String name) {
    String url = "http://a.test" + (name.startsWith("TRACE") ? "/{trace_id}" : "/");
    assertTrue(refusal(Map.of(name, url + "  # the operators' channel")).contains(name));
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://a.test/SECRET#1", "https://me:SECRET@a.test/"})
  void refusesANotificationUrlWithAPartThatIsNeverSent(String url) {
    String message = refusal(Map.of("ON_FAILURE_URL", url));
    assertTrue(message.contains("a URL without") && !message.contains("SECRET"), message);
    assertEquals(List.of(), read(Map.of("ON_FAILURE_URL", "http://a.test/@a?b=c d")).warnings());
  }

  @Test
  void warnsOfACommentInAnyOtherVariable() {
    assertEquals(
        List.of(
            "DATA_DIR: the text from # onward is part of the value; put a comment on its own line"),
        read(Map.of("DATA_DIR", "/var/lib/jobs # on the SSD")).warnings());
    assertEquals(List.of(), read(Map.of("DATA_DIR", "/var/lib/jobs#1")).warnings());
    assertEquals(List.of(), read(Map.of(), "--data-dir=/var/lib/jobs #1").warnings());
  }
}
