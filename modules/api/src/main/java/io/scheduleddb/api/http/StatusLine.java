package io.scheduleddb.api.http;

import java.io.IOException;
import java.net.ProtocolException;

/// The first line of a response (RFC 9112 §4). The final status decides the result of a call, even
/// if the rest of the response is malformed.
///
/// @param current whether the server uses HTTP/1.1; an HTTP/1.0 server closes the connection after
///   each response
public record StatusLine(int status, boolean current) {
  private static final String VERSION = "HTTP/1.";

  /// How much of a line is examined, in bytes.
  private static final int MAX_LINE_BYTES = 256;

  /// Reads up to the status line of the final response, skipping interim (1xx) responses and empty
  /// lines.
  ///
  /// @throws ProtocolException if the response is not HTTP/1.x
  public static StatusLine read(ResponseReader reader) throws IOException {
    while (true) {
      String line = reader.line(MAX_LINE_BYTES);
      if (line.isEmpty()) {
        continue;
      }
      StatusLine read = parse(line);
      if (read.status >= 200 || read.status == 101) {
        return read;
      }
      while (!line.isEmpty()) {
        line = reader.line(MAX_LINE_BYTES);
      }
    }
  }

  /// Parses the version and status. The reason phrase is optional and ignored.
  private static StatusLine parse(String line) throws ProtocolException {
    int start = VERSION.length() + 1;
    while (start < line.length() && line.charAt(start) == ' ') {
      start++;
    }
    int end = start + 3;
    boolean shaped =
        line.startsWith(VERSION)
            && start > VERSION.length() + 1
            && line.length() >= end
            && (line.length() == end || line.charAt(end) <= ' ');
    int status = 0;
    for (int i = start; shaped && i < end; i++) {
      int digit = line.charAt(i) - '0';
      shaped = digit >= 0 && digit <= 9;
      status = status * 10 + digit;
    }
    if (!shaped || status < 100) {
      throw new ProtocolException("the response isn't HTTP/1.1");
    }
    return new StatusLine(status, line.charAt(VERSION.length()) != '0');
  }
}
