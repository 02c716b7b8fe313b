package io.scheduleddb.web.json;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import java.nio.ByteBuffer;

/// Finds the boundaries of a JSON array's elements without parsing them. Brackets must still match,
/// so that an error in one element can't shift the boundaries of later ones.
public final class JsonElements {
  private final ByteBuffer json;
  private final Parts parts;
  private int at;

  /// Receives the byte range of each element.
  @FunctionalInterface
  public interface Parts {
    void part(int from, int to);
  }

  private JsonElements(ByteBuffer json, Parts parts) {
    this.json = json;
    this.parts = parts;
  }

  /// Throws a [ProblemException] if `json` isn't an array.
  public static void find(ByteBuffer json, Parts parts) {
    new JsonElements(json, parts).array();
  }

  private void array() {
    if (afterSpace() != '[') {
      throw new ProblemException(
          Problem.field(
              "",
              "the body must be a JSON array of jobs, or have the Content-Type"
                  + " application/x-ndjson with one job per line"));
    }
    at++;
    if (afterSpace() == ']') {
      at++;
    } else {
      elements();
    }
    if (afterSpace() != 0) {
      throw invalid("unexpected content after the JSON value");
    }
  }

  private void elements() {
    int end;
    do {
      afterSpace();
      int from = at;
      end = element();
      if (at == from) {
        throw invalid("the body is not valid JSON");
      }
      parts.part(from, at);
      at++;
    } while (end == ',');
  }

  /// Advances to the comma or bracket after an element and returns it.
  private int element() {
    long open = 0;
    int depth = 0;
    while (at < json.limit()) {
      int c = json.get(at);
      if (c == '"') {
        string();
      } else if (c == '{' || c == '[') {
        open = open << 1 | (c == '{' ? 1 : 0);
        depth++;
      } else if (depth == 0 && (c == ',' || c == ']')) {
        return c;
      } else if (c == '}' || c == ']') {
        if (depth == 0 || (open & 1) != (c == '}' ? 1 : 0)) {
          throw invalid("the body is not valid JSON");
        }
        open >>= 1;
        depth--;
      }
      if (depth > JsonInput.MAX_DEPTH) {
        throw invalid("the body is nested deeper than " + JsonInput.MAX_DEPTH + " levels");
      }
      at++;
    }
    throw invalid("the body ends unexpectedly");
  }

  /// Advances to a string's closing quote.
  private void string() {
    for (at++; at < json.limit() && json.get(at) != '"'; at++) {
      if (json.get(at) == '\\') {
        at++;
      }
    }
  }

  /// Skips whitespace and returns the next byte, or 0 at the end.
  private int afterSpace() {
    while (at < json.limit() && " \t\r\n".indexOf(json.get(at)) >= 0) {
      at++;
    }
    return at < json.limit() ? json.get(at) : 0;
  }

  private ProblemException invalid(String why) {
    return new ProblemException(Problem.Kind.INVALID_REQUEST, why + " (byte " + (at + 1) + ")");
  }
}
