package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.access.TokenAudiences;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.service.CallSettings;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Responses warn about secrets that are missing, unfit to sign, or deleted while in use.
@Tag("extended")
final class SecretWarningsTest {
  private static final String JOB = "{'id':'j','delay':'1h','webhook_url':'http://a.test/'%s}";
  private static final String HEADER = ",'webhook_headers':{'X':'{secret:crm}'}";
  private static final List<String> MISSING =
      List.of("299 - \"secret 'crm' doesn't exist; calls that need it fail until you store it\"");

  private final KeyedClient admin =
      KeyedClient.administrator(
          new CallSettings(TokenAudiences.NONE, "signing", JobNotifications.NONE, null, null));

  @AfterEach
  void stop() {
    admin.close();
  }

  private List<String> warnings(int status, String method, String path, String body) {
    return admin.expect(status, method, path, body).headers().allValues("Warning");
  }

  private static String inUse(String secret, String users) {
    return "299 - \"secret '%s' is still used by %s; calls that need it fail until you store it again\""
        .formatted(secret, users);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        HEADER,
        ",'signing_secret':'crm'",
        ",'on_failure':{'url':'http://b.test/{secret:crm}'}",
        ",'on_success':{'url':'http://b.test/','headers':{'X':'{secret:crm}'}}"
      })
  void aJobWithAMissingSecretIsStoredWithAWarning(String field) {
    String job = JOB.formatted(field);
    assertEquals(MISSING, warnings(200, "POST", "/jobs?dry_run", job));
    assertEquals(MISSING, warnings(201, "POST", "/jobs", job));
    assertEquals(MISSING, warnings(200, "POST", "/jobs/batch", "[" + job + "," + job + "]"));
    assertEquals(List.of(), warnings(200, "PATCH", "/jobs/j", "{'name':'x'}"));
    assertEquals(MISSING, warnings(200, "PUT", "/jobs/j", job));
    assertEquals(
        List.of(),
        warnings(201, "PUT", "/secrets/crm", "{'value':'whsec_" + "A".repeat(32) + "'}"));
    assertEquals(List.of(), warnings(200, "PUT", "/jobs/j", job));
  }

  @Test
  void aSecretOfAnotherNamespaceDoesNotCount() {
    admin.expect(201, "PUT", "/namespaces/shop", "");
    admin.expect(201, "PUT", "/secrets/crm", "{'value':'x'}");
    assertEquals(MISSING, warnings(201, "POST", "/namespaces/shop/jobs", JOB.formatted(HEADER)));
    assertEquals(
        MISSING, warnings(201, "PUT", "/namespaces/shop/queues/q", "{'signing_secret':'crm'}"));
    assertEquals(List.of(), warnings(204, "DELETE", "/secrets/crm", ""));
  }

  @Test
  void theNotificationRulesOfANamespaceAreChecked() {
    String rules = "{'on_failure':{'url':'http://b.test/{secret:crm}'}}";
    assertEquals(MISSING, warnings(201, "PUT", "/namespaces/shop", rules));
    admin.expect(201, "PUT", "/namespaces/shop/secrets/crm", "{'value':'x'}");
    assertEquals(List.of(), warnings(200, "PUT", "/namespaces/shop", rules));
    assertEquals(
        List.of(inUse("crm", "the namespace's notification rules")),
        warnings(204, "DELETE", "/namespaces/shop/secrets/crm", ""));
  }

  @Test
  void theNumberOfWarningsIsBounded() {
    String value =
        IntStream.range(0, 100).mapToObj(i -> "{secret:s" + i + "}").collect(Collectors.joining());
    List<String> warnings =
        warnings(201, "POST", "/jobs", JOB.formatted(",'webhook_headers':{'X':'" + value + "'}"));
    assertEquals(29, warnings.size());
    assertTrue(warnings.getLast().contains("warnings were omitted: 72"), warnings::toString);
  }

  @Test
  void aSecretThatCannotSignIsReported() {
    assertEquals(
        List.of("299 - \"secret 'crm' has fewer than 24 bytes, which is too weak to sign calls\""),
        warnings(201, "PUT", "/secrets/crm", "{'value':'whsec_AAAA'}"));
    assertEquals(List.of(), warnings(200, "PUT", "/secrets/crm", "{'value':'a password!'}"));
    assertEquals(
        List.of("299 - \"secret 'crm' isn't base64, so the calls that it signs will fail\""),
        warnings(201, "POST", "/jobs", JOB.formatted(",'signing_secret':'crm'")));
  }

  @Test
  void deletingASecretNamesItsUsers() {
    admin.expect(201, "PUT", "/secrets/signing", "{'value':'x'}");
    String job = JOB.formatted(",'signing_secret':'signing'");
    admin.expect(201, "POST", "/jobs", job);
    admin.expect(201, "POST", "/jobs", job.replace("'j'", "'over'"));
    admin.expect(200, "POST", "/jobs/over/cancel", "");
    admin.expect(201, "PUT", "/queues/mail", "{'signing_secret':'signing'}");
    assertEquals(
        List.of(
            inUse("signing", "1 job (j)"),
            inUse("signing", "1 queue (mail)"),
            inUse("signing", "SIGNING_SECRET")),
        warnings(204, "DELETE", "/secrets/signing", ""));
  }

  @Test
  void aWriteOnlyKeyLearnsOnlyTheNumberOfUsers() {
    admin.expect(201, "PUT", "/secrets/crm", "{'value':'x'}");
    admin.expect(201, "POST", "/jobs", JOB.formatted(HEADER));
    assertEquals(
        List.of(inUse("crm", "1 job")),
        admin
            .issue("'scopes':['write']")
            .expect(204, "DELETE", "/secrets/crm", "")
            .headers()
            .allValues("Warning"));
  }
}
