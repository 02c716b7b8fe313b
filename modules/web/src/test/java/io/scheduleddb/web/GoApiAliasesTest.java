package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.web.job.JobForm;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests requests of the original Go implementation, whose job types are `unico` and `recurrente`.
class GoApiAliasesTest {
  private static final Instant NINE = Instant.parse("2030-01-01T09:00:00Z");

  private static JobDraft read(String json) {
    return JobForm.read(json, (String) null);
  }

  private static String problem(String json) {
    return assertThrows(ProblemException.class, () -> read(json)).problem().detail();
  }

  @Test
  void acceptsAJobWithoutAUrl() {
    JobDraft draft =
        read("{\"type\":\"unico\",\"timestamp\":\"1893488400\",\"payload\":{\"a\":1}}");
    assertEquals(null, draft.get(JobSchema.WEBHOOK_URL));
    assertEquals("{\"a\":1}", draft.get(JobSchema.PAYLOAD));
    assertEquals(NINE, draft.get(JobSchema.TIMESTAMP));
  }

  @Test
  void acceptsTheFirstTimeOfARecurringJob() {
    for (String type : List.of("recurrente", "recurring")) {
      JobDraft draft =
          read(
              "{\"type\":\"%s\",\"timestamp\":\"2030-01-01T09:00:00Z\",".formatted(type)
                  + "\"cron_expression\":\"0 0 * * *\",\"webhook_url\":\"http://h/x\"}");
      assertEquals(NINE, draft.get(JobSchema.TIMESTAMP));
      assertEquals("0 0 * * *", draft.get(JobSchema.CRON_EXPRESSION));
    }
  }

  @Test
  void treatsLocalTimesAsUtcAndEmptyFieldsAsAbsent() {
    JobDraft draft =
        read(
            "{\"id\":\"\",\"timestamp\":\"2030-01-01 09:00:00\",\"cron_expression\":\"\","
                + "\"last_date\":null,\"webhook_url\":\"\",\"type\":\"unico\"}");
    assertEquals(null, draft.id());
    assertEquals(NINE, draft.get(JobSchema.TIMESTAMP));
    assertEquals(null, draft.get(JobSchema.CRON_EXPRESSION));
    assertEquals(null, draft.get(JobSchema.WEBHOOK_URL));
  }

  @Test
  void ignoresRecurringFieldsOfAOneTimeJob() {
    JobDraft draft =
        read(
            "{\"type\":\"unico\",\"timestamp\":1893488400,\"cron_expression\":\"0 0 * * *\","
                + "\"last_date\":1893488500}");
    assertEquals(null, draft.get(JobSchema.CRON_EXPRESSION));
    assertEquals(null, draft.get(JobSchema.LAST_DATE));
  }

  @Test
  void isStrictWithOtherClients() {
    assertEquals(
        "/webhook_url must not be empty",
        problem("{\"type\":\"one_time\",\"timestamp\":1,\"webhook_url\":\"\"}"));
    assertEquals(
        "/timestamp is a local time: add Z or an offset such as +01:00, or set time_zone",
        problem("{\"timestamp\":\"2030-01-01 09:00:00\"}"));
    assertEquals(
        "/webhook_url must begin with http:// or https://",
        problem("{\"type\":\"unico\",\"timestamp\":1,\"webhook_url\":\"ftp://h\"}"));
  }
}
