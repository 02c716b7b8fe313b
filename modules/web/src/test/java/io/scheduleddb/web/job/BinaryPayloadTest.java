package io.scheduleddb.web.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobSpecCodec;
import io.scheduleddb.api.schema.JobValues;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Tests how requests set, replace and remove `payload_base64`.
final class BinaryPayloadTest {
  private static final int MAX_BYTES = 262_144;

  private static String job(String fields) {
    return "{\"id\":\"a\",\"timestamp\":1,\"webhook_url\":\"http://h/\"," + fields + "}";
  }

  private static String field(String base64) {
    return "\"payload_base64\":\"" + base64 + "\"";
  }

  /// Parses a job, and returns it as it is read back from the store.
  private static JobSpec stored(String json) {
    JobValues job = JobForm.read(json, null).values().copy();
    job.complete(JobSchema.MISFIRE_POLICY, () -> Policies.Misfire.FIRE_ALL);
    job.complete(JobSchema.OVERLAP_POLICY, () -> Policies.Overlap.SKIP);
    job.complete(JobSchema.DELIVERY, () -> Policies.Guarantee.AT_LEAST_ONCE);
    job.complete(JobSchema.WEBHOOK_METHOD, () -> "POST");
    job.complete(JobSchema.WEBHOOK_BODY, () -> Target.Body.ENVELOPE);
    job.complete(JobSchema.TIMEOUT, () -> Duration.ofSeconds(30));
    return JobSpecCodec.read(JobSpecCodec.bytes(job.spec(new Schedule.Once(Instant.EPOCH))));
  }

  private static Target.Http patched(String fields, String patch) {
    return (Target.Http)
        stored(JobPatch.apply("{" + patch + "}", stored(job(fields)), List.of())).target();
  }

  private static void assertRejected(String json, String message) {
    String problem = assertThrows(ProblemException.class, () -> stored(json)).problem().toString();
    assertTrue(problem.contains(message), problem);
  }

  @Test
  void everyCommonEncodingOfTheSameBytesIsStoredInCanonicalForm() {
    Random random = new Random(31);
    for (int length = 0; length < 200; length++) {
      byte[] bytes = new byte[length];
      random.nextBytes(bytes);
      String canonical = Base64.getEncoder().encodeToString(bytes);
      String wrapped = Base64.getMimeEncoder().encodeToString(bytes).replace("\r\n", "\\r\\n");
      String urlSafe = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
      for (String text : new String[] {canonical, wrapped + "\\n", urlSafe}) {
        Target.Http target = (Target.Http) stored(job(field(text))).target();
        assertEquals(canonical, target.payload());
        assertTrue(target.isBinary());
      }
    }
  }

  @Test
  void theSizeLimitAppliesToTheDecodedBytes() {
    String largest = Base64.getEncoder().encodeToString(new byte[MAX_BYTES]);
    assertEquals(largest, stored(job(field(largest))).target().payload());
    assertRejected(
        job(field(Base64.getEncoder().encodeToString(new byte[MAX_BYTES + 1]))),
        "must be at most 262144 bytes after decoding, but is 262145");
  }

  @Test
  void rejectsInvalidAndConflictingValues() {
    assertRejected(job(field("some text")), "character 5 (U+0020)");
    assertRejected(job(field("QQ==QQ==")), "its length or its padding is wrong");
    assertRejected(job(field("Q")), "its length or its padding is wrong");
    assertRejected(job("\"payload_base64\":7"), "a string in base64");
    assertRejected(job(field("QQ==") + ",\"payload\":1"), "can't be combined with payload");
    assertRejected(job(field("QQ==") + ",\"webhook_body\":\"envelope\""), "must be raw or omitted");
    assertRejected("{\"timestamp\":1," + field("QQ==") + "}", "is required with payload_base64");
  }

  @Test
  void aPatchKeepsTheBytesUnlessItSetsAnotherPayloadOrRemovesTheUrl() {
    assertEquals("QQ==", patched(field("QQ=="), "\"name\":\"n\"").payload());
    assertTrue(patched("\"payload\":{\"a\":1}", field("QQ==")).isBinary());
    Target.Http json = patched(field("QQ=="), "\"payload\":[1]");
    assertEquals("[1]", json.payload());
    assertEquals(Target.Body.RAW, json.body());
    assertNull(patched(field("QQ=="), "\"payload_base64\":null").payload());
    String uncalled =
        JobPatch.apply("{\"webhook_url\":null}", stored(job(field("QQ=="))), List.of());
    assertNull(stored(uncalled).target().payload());
  }
}
