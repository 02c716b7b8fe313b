package io.scheduleddb.web.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.LeaseTerms;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobSpecCodec;
import io.scheduleddb.api.schema.JobValues;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Tests the fields of workers and callbacks, in requests and in patches.
final class TargetValidatorTest {
  private static final String WORKER = "'queue':'q','handler':'resize'";
  private static final String CALL = "'webhook_url':'http://h/'";
  private static final String CALLBACK = CALL + ",'completion':'callback'";

  private static String job(String fields) {
    return ("{'id':'a','timestamp':1," + fields + "}").replace('\'', '"');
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

  private static Target patched(String fields, String patch) {
    return stored(
            JobPatch.apply("{" + patch.replace('\'', '"') + "}", stored(job(fields)), List.of()))
        .target();
  }

  @Test
  void onlyWorkersHaveAHeartbeatTimeoutByDefault() {
    assertEquals(
        new Target.Worker(
            "resize", "1", new LeaseTerms(Duration.ofHours(1), Duration.ofMinutes(1))),
        stored(job(WORKER + ",'payload':1")).target());
    assertEquals(new LeaseTerms(Duration.ofHours(1), null), stored(job(CALLBACK)).target().lease());
    assertEquals(stored(job(CALL)), stored(job(CALL + ",'completion':'response'")));
  }

  @Test
  void fieldsWithoutEffectAreRejectedByName() {
    Map.of(
            "'handler':'resize'",
            "/queue",
            WORKER + "," + CALL,
            "/webhook_url",
            WORKER + ",'timeout':'30s'",
            "use work_timeout",
            WORKER + ",'completion':'callback'",
            "/completion",
            WORKER + ",'signing_secret':'s'",
            "/signing_secret",
            WORKER + ",'heartbeat_timeout':'4s'",
            "/heartbeat_timeout",
            "'completion':'callback'",
            "/webhook_url",
            CALL + ",'work_timeout':'1h'",
            "/work_timeout",
            CALL + ",'timeout':'PT0S'",
            "/timeout",
            CALLBACK + ",'work_timeout':'31d'",
            "/work_timeout")
        .forEach((fields, message) -> {
          String problem =
              assertThrows(ProblemException.class, () -> stored(job(fields))).problem().toString();
          assertTrue(problem.contains(message), problem);
        });
  }

  @Test
  void anEmptyPatchChangesNothing() {
    String limits = ",'work_timeout':'30d','heartbeat_timeout':'5s'";
    assertEquals(stored(job(WORKER + limits)).target(), patched(WORKER + limits, ""));
    assertEquals(stored(job(CALLBACK + limits)).target(), patched(CALLBACK + limits, ""));
  }

  @Test
  void aPatchCanSwitchBetweenTheKindsOfTarget() {
    assertEquals(stored(job(WORKER)).target(), patched(CALLBACK + ",'timeout':'5s'", WORKER));
    assertEquals(stored(job(CALL)).target(), patched(WORKER, CALL));
    assertEquals(stored(job(CALL)).target(), patched(CALLBACK, "'completion':'response'"));
    assertEquals(stored(job("'name':'n'")).target(), patched(CALLBACK, "'webhook_url':null"));
    assertEquals(
        stored(job("'name':'n'")).target(), patched(WORKER, "'handler':null,'queue':null"));
    assertEquals(stored(job(WORKER)).target().lease(), patched(WORKER, CALLBACK).lease());
  }
}
