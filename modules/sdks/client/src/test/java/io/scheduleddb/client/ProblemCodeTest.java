package io.scheduleddb.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProblemCodeTest {
  private static ProblemCode code(int status, Map<String, String> problem) {
    return ApiException.ofElement(status, JsonObject.of(problem)).code();
  }

  @Test
  void theCodeDoesNotDependOnTheWording() {
    assertEquals(
        ProblemCode.JOB_NOT_FOUND, code(404, Map.of("code", "job_not_found", "detail", "gone")));
  }

  @ParameterizedTest
  @CsvSource({"not_found", "added_later"})
  void theWordingIsIgnoredIfTheServerSendsACode(String code) {
    assertEquals(
        ProblemCode.OTHER, code(404, Map.of("code", code, "detail", "there is no job \"a\"")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          API_KEYS_DISABLED | 401 | this request requires an API key, but API keys are disabled: set ADMIN_KEY_FILE on the nodes first
          SCOPE_MISSING | 403 | the API key "k" doesn't allow this: it needs the scope write
          NAMESPACE_NOT_ALLOWED | 403 | the API key "k" doesn't allow this: it has no access to namespace "n"
          NAMESPACE_NOT_ALLOWED | 403 | the API key "k" doesn't allow this: it has no access to some namespaces
          HOST_NOT_ALLOWED | 403 | this node doesn't serve the host "h": use localhost or an IP address
          OTHER | 403 | the API key doesn't allow this: it doesn't cover job "a"
          JOB_NOT_FOUND | 404 | there is no job "a"
          NAMESPACE_NOT_FOUND | 404 | there is no namespace "n"
          OTHER | 400 | /after/0: there is no job "a" in this namespace
          JOB_EXISTS | 409 | /1: job "a" already exists with different content; replace it, or use another ID
          JOB_FINISHED | 409 | job "a" has already finished with status completed
          OTHER | 409 | the execution of job "a" at 2030-01-01T00:00:00Z has already finished
          JOB_PURGED | 409 | job "a" completed at 2030-01-01T00:00:00Z and was purged early; to run it again, delete it first
          JOB_DELETED | 409 | the job of the request with this Idempotency-Key was deleted, or has completed and was purged
          UNIQUE_KEY_HELD | 409 | unique_key is held by another job
          TOO_MANY_OPEN_EXECUTIONS | 409 | job "a" has reached the limit of 10000 open executions; retry when some have ended
          MAX_JOBS_REACHED | 429 | max_jobs of namespace "n" is 1, and it has 1
          MAX_BYTES_REACHED | 429 | max_bytes of namespace "n" is 9; it uses 9 bytes, and this request needs 1 more
          CREATE_RATE_REACHED | 429 | create_rate of namespace "n" is 1 in PT1S
          """)
  void theCodeOfAnOlderServerIsInferred(ProblemCode expected, int status, String detail) {
    assertEquals(expected, code(status, Map.of("detail", detail)));
  }
}
