package io.scheduleddb.web.json;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Sha256;
import io.scheduleddb.web.job.JobForm;
import io.scheduleddb.web.job.KeyedJob;
import org.junit.jupiter.api.Test;

/// Checks that fingerprints keep the values of release 1.1. Otherwise a request that is retried
/// across an upgrade would conflict with itself.
class FingerprintTest {
  private static final String JOB =
      """
      { "payload": {"z": [1.50, null, {"b": null, "a": 1e400}, [], {}], "é": "\\n\\/\\u0041😀\\ud800\\"", "a b": true, "a": false},
        "name": null, "id": "a", "retry": {"max_attempts": 2, "max_age": null}, "delay": "1h", "webhook_url": "http://h" }
      """;
  private static final String CANONICAL =
      """
      {"delay":"1h","id":"a","payload":{"a":false,"a b":true,"z":[1.50,null,{"a":1e400,"b":null},[],{}],\
      "é":"\\u000a/A😀\\ud800\\""},"retry":{"max_attempts":2},"webhook_url":"http://h"}\
      """;

  private static String hash(String text) {
    return Sha256.hex(text);
  }

  @Test
  void aJobHasTheSameFingerprintWithAKeyOrAnEscapedName() {
    assertEquals(hash(CANONICAL), Fingerprint.of(JOB));
    assertEquals(hash(CANONICAL), JobForm.read(JOB, "key").fingerprint());
    assertEquals(hash(CANONICAL), JobForm.read(JOB, null).fingerprint());
    assertEquals(
        hash(CANONICAL), JobForm.read(JOB.replace("\"id\"", "\"\\u0069d\""), null).fingerprint());
  }

  @Test
  void theOtherFieldsOfABatchElementDoNotCount() {
    String element = "{\"job\":" + JOB + ",\"idempotency_key\":\"k\"}";
    assertEquals(hash(CANONICAL), KeyedJob.read(element, NamespaceName.DEFAULT).fingerprint());
  }

  @Test
  void nullCountsOnlyInPayloadsArraysAndPatches() {
    String json = "{\"a\":null,\"b\":[null,{\"c\":null}],\"payload\":null}";
    assertEquals(hash("{\"b\":[null,{}],\"payload\":null}"), Fingerprint.of(json));
    assertEquals(hash("PATCH /p" + hash(json)), Fingerprint.ofPatch("/p", json));
  }

  @Test
  void theInvalidJobsOfABatchHaveFingerprintsToo() {
    assertEquals(hash("7"), Fingerprint.of(" 7"));
    assertEquals(hash("{\"a\":2}"), Fingerprint.of("{\"a\":1,\"a\":2,\"a\":null}"));
  }
}
