package io.scheduleddb.web;

import static io.scheduleddb.web.GraphFixture.assertHas;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests clients that copy or repeat a stored job.
@Tag("extended")
final class CopiedJobsTest {

  private static final String FIELDS = "'delay':'1h','queue':'q','handler':'h'";

  private final ParentWorker worker = new ParentWorker();
  private final HttpWorker http = worker.http();

  @AfterEach
  void stop() {
    worker.close();
  }

  private String refusal(String more) {
    return http.send(400, "POST", "/jobs", "{" + FIELDS + "," + more + "}").toString();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'attempts_limit':3",
        "'health':'healthy'",
        "'health':{'overdue_after':'1h'}",
        "'sleeping':true,'resumes_at':'2030-01-01T00:00:00Z'"
      })
  void aCreateRejectsReadOnlyFields(String fields) {
    assertHas("it is read-only", refusal(fields));
  }

  @Test
  void onlyWritableFieldsAreSuggested() {
    assertFalse(refusal("'attempts':3").contains("attempts_made"));
    assertHas("did you mean payload?", refusal("'data':{}"));
    assertHas("did you mean retry.max_age?", refusal("'max_age':'1h'"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "'id':'a',", "'id':null,"})
  void aCreateRepeatsAPutWithTheSameFields(String id) {
    http.send(201, "PUT", "/jobs/a", " {" + id + FIELDS + "}");
    http.send(200, "POST", "/jobs", "{" + FIELDS + ",'id':'a'}");
    http.send(409, "POST", "/jobs", "{" + FIELDS + ",'id':'a','payload':1}");
  }
}
