package io.scheduleddb.web;

import static io.scheduleddb.web.HttpWorker.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The queue fields `key_backoff` and `key_overrides`, and the warnings about keys.
final class KeySettingsTest {
  private static final String RATE = "'key_rate':{'starts':5,'per':'1s'}";
  private static final String TENANTS =
      "{'order':'fair','key_concurrency':2," + RATE + ",'key_backoff':'release'}";

  private final KeyedClient admin = KeyedClient.administrator();
  private final HttpWorker http = new HttpWorker(admin);

  @AfterEach
  void stop() {
    admin.close();
  }

  private JsonObject override(String overrides) {
    return http.send(200, "PATCH", "/queues/crm", "{'key_overrides':" + overrides + "}");
  }

  private void assertRejected(String patch, String error) {
    admin.expect(400, "PATCH", "/queues/crm", patch, error);
  }

  private List<String> warnings(String method, String path, String body) {
    var response = admin.send(method, path, body);
    assertEquals(2, response.statusCode() / 100, response.body());
    return response.headers().allValues("Warning");
  }

  private void assertWarns(String patch, String part) {
    List<String> warnings = warnings("PATCH", "/queues/crm", patch);
    assertTrue(warnings.size() == 1 && warnings.getFirst().contains(part), warnings::toString);
  }

  private void assertQuiet(String patch) {
    assertEquals(List.of(), warnings("PATCH", "/queues/crm", patch));
  }

  @Test
  void aPatchMergesOverridesByKeyAndPart() {
    assertQuiet(TENANTS);
    override("{'acme':{'concurrency':20},'a/b \\u00e9\\'':{'concurrency':1}}");
    JsonObject queue = override("{'acme':{'rate':{'starts':50,'per':'1s'}}}");
    assertEquals(
        "'release' 20 50 1",
        at(
            queue,
            "/key_backoff",
            "/key_overrides/acme/concurrency",
            "/key_overrides/acme/rate/starts",
            "/key_overrides/a~1b é\"/concurrency"));
    assertEquals(
        "{'acme':{'concurrency':20}}",
        at(override("{'acme':{'rate':null},'a/b \\u00e9\\'':null}"), "/key_overrides"));
    assertEquals("-", at(override("{'acme':{'concurrency':null}}"), "/key_overrides"));
  }

  @Test
  void acceptsItsResponseAsARequest() {
    assertQuiet(TENANTS);
    JsonObject shown = override("{'acme':{'rate':{'starts':50,'per':'1s','burst':9}}}");
    assertEquals(shown, http.send(200, "PUT", "/queues/crm", shown.toString()));
  }

  @Test
  void keepsAnOverrideWithoutALimitForTheOtherKeys() {
    assertQuiet(TENANTS);
    JsonObject before = override("{'acme':{'concurrency':20,'rate':{'starts':50,'per':'1s'}}}");
    assertQuiet("{'key_concurrency':0,'key_rate':null}");
    assertEquals(at(before, "/key_overrides"), at(override("{}"), "/key_overrides"));
  }

  @Test
  void rejectsInvalidOverrides() {
    assertQuiet(TENANTS);
    assertRejected("{'key_overrides':{'a':{'concurrency':0}}}", "from 1 to 1000");
    assertRejected("{'key_overrides':{'a':{'concurency':2}}}", "did you mean concurrency?");
    assertRejected("{'key_overrides':{'a':20}}", "/key_overrides/a must be an object");
    for (String key : List.of("", " ", "\\u0000", "\\ud800", "k".repeat(257))) {
      assertRejected(
          "{'key_overrides':{'" + key + "':{'concurrency':2}}}", "must be a concurrency_key");
    }
    override(
        IntStream.range(0, 100)
            .mapToObj(i -> "'k" + i + "':{'concurrency':2}")
            .collect(Collectors.joining(",", "{", "}")));
    assertRejected("{'key_overrides':{'a':{'concurrency':2}}}", "at most 100 keys, not 101");
  }

  @Test
  void keyBackoffIsShownOnlyIfItIsStated() {
    assertQuiet("{'key_concurrency':2}");
    assertEquals("-", at(http.get("/queues/crm"), "/key_backoff"));
    for (String value : List.of("'hold'", "'release'")) {
      assertQuiet("{'key_backoff':" + value + "}");
      assertEquals(value, at(http.get("/queues/crm"), "/key_backoff"));
    }
  }

  @Test
  void aKeyRateAloneShowsTheCommandForTenants() {
    assertWarns(
        "{" + RATE + "}",
        "scheduled-db queues set crm --order fair --key-concurrency 2 --key-rate 5/s");
    assertQuiet("{'concurrency':3}");
    assertWarns("{'key_rate':{'per':'90m','burst':7}}", "--key-rate 5/1h30m --key-burst 7");
    assertWarns("{'order':'fair','key_rate':{'per':'1m','burst':null}}", "--key-rate 5/m\"");
    assertQuiet("{'key_rate':{'starts':6},'key_concurrency':1}");
    assertEquals(1, warnings("PUT", "/queues/other", "{" + RATE + "}").size());
    assertEquals(List.of(), warnings("PUT", "/queues/fair", "{'order':'fair'," + RATE + "}"));
  }
}
