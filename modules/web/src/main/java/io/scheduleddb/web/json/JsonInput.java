package io.scheduleddb.web.json;

import io.scheduleddb.api.ByteOrderMark;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import jakarta.json.Json;
import jakarta.json.JsonException;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParser.Event;
import jakarta.json.stream.JsonParserFactory;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/// A streaming parser for a request body, which must be one JSON value in UTF-8 that is nested no
/// deeper than [#MAX_DEPTH]. Other input causes a [ProblemException] with the error's position.
public final class JsonInput implements AutoCloseable {
  /// Bounds the stack depth of recursive readers.
  static final int MAX_DEPTH = 32;

  /// Disables Parsson's limit of 15 million characters. A batch may be larger than that, and the
  /// size of each body is already limited when it is received.
  private static final JsonParserFactory PARSERS =
      Json.createParserFactory(Map.of("org.eclipse.parsson.maxParsingLimit", Integer.MAX_VALUE));

  private final JsonParser parser;
  private final int length;
  private int depth;
  private Event event = Event.VALUE_NULL;
  private @Nullable String text;
  private @Nullable CanonicalJson copy;

  public JsonInput(String json) {
    length = json.length();
    parser = PARSERS.createParser(new StringReader(json));
  }

  /// Decodes a body or one of its lines and removes the byte-order mark. Malformed UTF-8 is
  /// rejected, not replaced.
  public static String decoded(byte[] body) {
    String text = new String(body, StandardCharsets.UTF_8);
    if (text.indexOf('\uFFFD') >= 0) {
      try {
        StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(body));
      } catch (CharacterCodingException e) {
        throw refused("the body is not valid UTF-8");
      }
    }
    return ByteOrderMark.strip(text);
  }

  /// Advances to the next event and returns it.
  public Event next() {
    try {
      event = parser.next();
    } catch (JsonException | NoSuchElementException e) {
      throw refused("the body is not valid JSON" + position());
    }
    switch (event) {
      case START_OBJECT, START_ARRAY -> depth++;
      case END_OBJECT, END_ARRAY -> depth--;
      default -> {}
    }
    if (depth > MAX_DEPTH) {
      throw refused("the body is nested deeper than " + MAX_DEPTH + " levels" + position());
    }
    text = null;
    if (copy != null) {
      copy.add(this);
    }
    return event;
  }

  /// Adds the current event to `target`, and all that `reader` advances to.
  void copyTo(CanonicalJson target, Runnable reader) {
    target.add(this);
    copy = target;
    try {
      reader.run();
    } finally {
      copy = null;
    }
  }

  public Event event() {
    return event;
  }

  /// Returns the number of open objects and arrays.
  int depth() {
    return depth;
  }

  /// Returns the current name or string, or the current number as it was written.
  public String text() {
    if (text == null) {
      text = parser.getString();
    }
    return text;
  }

  /// Skips the rest of a value that started at `depth`.
  void skipTo(int depth) {
    while (this.depth > depth) {
      next();
    }
  }

  /// Throws unless the input is exhausted.
  public void end() {
    try {
      if (!parser.hasNext()) {
        return;
      }
    } catch (JsonException e) {
      // Reported below.
    }
    throw refused("unexpected content after the JSON value" + position());
  }

  private String position() {
    var location = parser.getLocation();
    if (location.getStreamOffset() > length) {
      // At the end of the input, Parsson reports a position beyond it.
      return " (it ends unexpectedly)";
    }
    return " (line " + location.getLineNumber() + ", column " + location.getColumnNumber() + ")";
  }

  private static ProblemException refused(String detail) {
    return new ProblemException(Problem.of(Problem.Kind.INVALID_REQUEST, detail));
  }

  @Override
  public void close() {
    parser.close();
  }
}
