package io.scheduleddb.web.job;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.web.RunningServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests how `retry.on` is parsed and normalized.
final class RetryOnParserTest {
  private static RunningServer server;

  @BeforeAll
  static void start() {
    server = RunningServer.serving();
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static String created(String on) {
    return server
        .create("{\"delay\":\"1h\",\"webhook_url\":\"http://h/\",\"retry\":{\"on\":" + on + "}}")
        .body();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "[\"default\", 404]          | [\"default\",\"404\"]",
        "404                         | [\"404\"]",
        "\"5XX\"                     | [\"5xx\"]",
        "[\"500 - 504\",\"400–409\"] | [\"500-504\",\"400-409\"]",
        "[\"Connection\",\"dns-error\",\"timeout\"] | [\"connection_error\",\"dns_error\",\"timeout\"]",
        "[]                          | []"
      })
  void acceptsVariantsAndNormalizesThem(String written, String shown) {
    String job = created(written);
    assertTrue(job.contains("\"on\":" + shown + ","), job);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "[404, 200]         | /retry/on/1 | \\\"200\\\" is a success",
        "[\"2xx\"]          | /retry/on/0 | is a success",
        "[\"oops\"]         | /retry/on/0 | default, not \\\"oops\\\"",
        "[\"504-500\"]      | /retry/on/0 | not \\\"504-500\\\"",
        "[404.5]            | /retry/on/0 | not \\\"404.5\\\"",
        "true               | /retry/on   | must be a status such as 404"
      })
  void rejectsInvalidValues(String written, String pointer, String detail) {
    String problem = created(written);
    assertTrue(problem.contains("\"pointer\":\"" + pointer + '"'), problem);
    assertTrue(problem.contains(detail), problem);
  }
}
