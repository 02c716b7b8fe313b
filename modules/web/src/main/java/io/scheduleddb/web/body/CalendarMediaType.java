package io.scheduleddb.web.body;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import java.nio.charset.Charset;
import java.nio.charset.IllegalCharsetNameException;
import java.nio.charset.UnsupportedCharsetException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The media type of an iCalendar file: `text/calendar` with any parameters, such as
/// `method=PUBLISH`.
///
/// @param charset null if none is specified
public record CalendarMediaType(@Nullable Charset charset) {

  /// Parses a `Content-Type`. Returns null for any other media type.
  public static @Nullable CalendarMediaType of(String contentType) {
    String[] parts = contentType.toLowerCase(Locale.ROOT).split(";", -1);
    if (!parts[0].strip().equals("text/calendar")) {
      return null;
    }
    for (String part : parts) {
      String[] parameter = part.split("=", 2);
      if (parameter.length == 2 && parameter[0].strip().equals("charset")) {
        return new CalendarMediaType(charset(parameter[1].replace("\"", "").strip()));
      }
    }
    return new CalendarMediaType(null);
  }

  private static Charset charset(String name) {
    try {
      return Charset.forName(name);
    } catch (IllegalCharsetNameException | UnsupportedCharsetException e) {
      throw new ProblemException(
          Problem.Kind.UNSUPPORTED_MEDIA_TYPE,
          "charset \"" + name + "\" is not supported; send the file in UTF-8");
    }
  }
}
