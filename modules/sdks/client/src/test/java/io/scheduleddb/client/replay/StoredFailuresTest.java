package io.scheduleddb.client.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.json.JsonReader;
import io.scheduleddb.client.json.JsonWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.time.DayOfWeek;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

class StoredFailuresTest {
  private static final class Closed extends Exception {
    private static final long serialVersionUID = 1L;
    private final int status;
    private final DayOfWeek day;

    Closed(int status, DayOfWeek day) {
      super("closed on " + day.name());
      this.status = status;
      this.day = day;
    }
  }

  private static Throwable copy(Throwable error) {
    return StoredFailures.recreate(
        JsonReader.read(JsonWriter.write(StoredFailures.describe(error))));
  }

  @Test
  void aCopyHasTheSameClassWhateverItsConstructors() {
    for (Throwable error :
        List.of(
            new IOException("down"),
            new UncheckedIOException(new IOException("down")),
            new URISyntaxException("a b", "space"),
            new DateTimeParseException("no date", "x", 0),
            new AssertionError("an Error"),
            new IllegalStateException() {})) {
      assertTrue(StoredFailures.canRecreate(error), error::toString);
      assertEquals(error.getClass(), copy(error).getClass());
    }
  }

  @Test
  void aCopyHasTheMessageTheSimpleFieldsAndTheCause() {
    Closed cause =
        (Closed) copy(new ExecutionException(new Closed(503, DayOfWeek.SUNDAY))).getCause();
    assertEquals(
        List.of("closed on SUNDAY", 503, DayOfWeek.SUNDAY),
        List.of(cause.getMessage(), cause.status, cause.day));
  }

  @Test
  void aCopyOfAnSqlExceptionHasItsStateAndCode() throws ReflectiveOperationException {
    Class<?> type = Class.forName("java.sql.SQLIntegrityConstraintViolationException");
    Object error =
        type.getConstructor(String.class, String.class, int.class).newInstance("dup", "23505", 7);
    Throwable copy = copy((Throwable) error);
    assertEquals("23505", type.getMethod("getSQLState").invoke(copy));
    assertEquals(7, type.getMethod("getErrorCode").invoke(copy));
  }

  @Test
  void theFieldsThatACopyLacksAreKnown() {
    class Rejected extends Exception {
      private static final long serialVersionUID = 1L;
      final int[] lines = {1};
    }
    assertNull(((Rejected) copy(new Rejected())).lines);
    assertEquals(List.of("lines"), StoredFailures.differences(new Rejected()));
    assertEquals(List.of(), StoredFailures.differences(new Closed(503, DayOfWeek.SUNDAY)));
  }

  @Test
  void triesWithDifferentFieldsAreStoredSeparately() {
    Closed first = new Closed(503, DayOfWeek.SUNDAY);
    assertTrue(StoredFailures.areAlike(first, new Closed(503, DayOfWeek.SUNDAY)));
    assertFalse(StoredFailures.areAlike(first, new Closed(402, DayOfWeek.SUNDAY)));
  }

  @Test
  void aStoredNameThatIsNoExceptionCreatesNothing() {
    for (String name : List.of("java.lang.Thread", "com.example.Removed")) {
      assertEquals(
          RuntimeException.class, StoredFailures.recreate(Map.of("name", name)).getClass());
    }
  }

  /** Has the fields of Spring's {@code HttpClientErrorException}. */
  private static final class HttpFailure extends Exception {
    private static final long serialVersionUID = 1L;
    final byte[] body;

    @SuppressWarnings("serial")
    final Charset charset;

    HttpFailure(String body, Charset charset) {
      super("402");
      this.body = body.getBytes(charset);
      this.charset = charset;
    }
  }

  @Test
  void aCopyHasTheBodyOfAResponse() {
    HttpFailure error = new HttpFailure("no funds", StandardCharsets.UTF_16);
    HttpFailure copy = (HttpFailure) copy(error);
    assertEquals("no funds", new String(copy.body, copy.charset));
    assertEquals(List.of(), StoredFailures.differences(error));
  }

  @Test
  void whatACopyShortensIsKnownAlsoInItsCauses() {
    String text = "x".repeat(5000);
    assertEquals(
        List.of("message", "body"),
        StoredFailures.differences(
            new IOException(text, new HttpFailure(text, StandardCharsets.UTF_8))));
  }

  @Test
  void aLostFieldOfAJdkClassIsADifference() {
    assertEquals(List.of(), StoredFailures.differences(new NoSuchFileException("a.txt")));
    assertEquals(
        List.of("getFile()", "getReason()"),
        StoredFailures.differences(new NoSuchFileException("a.txt", null, "moved")));
  }
}
