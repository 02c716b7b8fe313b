package io.scheduleddb.web.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.ProblemException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class QueryParametersTest {
  private static final Set<String> KNOWN =
      Set.of("dry_run", "limit", "job", "status", "label", "cursor", "at", "time_zone");

  private static QueryParameters read(String raw) {
    QueryParameters query = new QueryParameters(raw);
    query.require(KNOWN, false);
    return query;
  }

  private static String refusal(Runnable reading) {
    return assertThrows(ProblemException.class, reading::run).problem().detail();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "dry_run",
        "dry_run=true",
        "dry_run=True",
        "dry_run=TRUE",
        "dry_run=1",
        "&dry_run&"
      })
  void readsASwitchAsOn(String raw) {
    assertTrue(read(raw).bool("dry_run"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "dry_run=false", "dry_run=False", "dry_run=0", "limit=1"})
  void readsASwitchAsOff(String raw) {
    assertFalse(read(raw).bool("dry_run"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          dry_run=                 | ?dry_run has no value
          dry_run=yes              | ?dry_run: must be true or false
          dry_run&dry_run=false    | ?dry_run: appears twice
          dry_run=true&dry_run=true| ?dry_run: appears twice
          Dry_run=true             | ?Dry_run is not a known parameter; allowed parameters: at, cursor,
          dry-run                  | ?dry-run is not a known parameter
          =true                    | ? is not a known parameter
          job                      | ?job has no value
          job=                     | ?job has no value
          status=failed&status=    | ?status has no value
          status&status=failed     | ?status has no value
          label                    | ?label has no value
          cursor=                  | ?cursor has no value
          at                       | ?at has no value
          job=%zz                  | ?job: is not correctly encoded
          job=%E4                  | ?job: is not correctly encoded
          """)
  void rejectsUnknownAndMalformedParameters(String raw, String why) {
    String message = refusal(() -> read(raw).bool("dry_run"));
    assertTrue(message.startsWith(why), message);
  }

  @Test
  void anEmptyCursorSelectsTheFirstPageOfARead() {
    QueryParameters query = new QueryParameters("cursor=&limit=5");
    query.require(KNOWN, true);
    assertNull(query.one("cursor"));
    assertEquals(Set.of("limit"), query.names());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-06-01T12:00:00+02:00",
        "2026-06-01T12:00:00%2B02:00",
        "2026-06-01+12:00:00+02:00",
        "2026-06-01T12:00:00.000+02:00",
        "2026-06-01T10:00:00Z",
        "1780308000"
      })
  void readsInstantsInCommonForms(String at) {
    assertEquals(Instant.parse("2026-06-01T10:00:00Z"), read("at=" + at).instant("at"));
  }

  @Test
  void readsEncodedAndUnencodedValues() {
    assertEquals(List.of("team:a b", "x:1|{2}"), read("label=team:a+b&label=x:1|{2}").all("label"));
    assertEquals("Etc/GMT+5", read("time_zone=Etc/GMT+5").zone("time_zone"));
    assertEquals("Zoë", read("job=Zo%C3%AB").one("job"));
  }
}
