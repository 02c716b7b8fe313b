package io.scheduleddb.web.resource;

import static io.scheduleddb.web.json.Scalars.field;

import io.scheduleddb.api.secret.Secret;
import io.scheduleddb.web.json.FieldErrors;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.ObjectReader;
import io.scheduleddb.web.json.ObjectReader.FieldReader;
import io.scheduleddb.web.json.Scalars;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The body of `PUT /secrets/{name}`.
///
/// @param overlap how long earlier values may still sign calls; null if not specified
public record SecretForm(String value, @Nullable Duration overlap) {
  private static final Duration MAX_OVERLAP = Duration.ofDays(30);

  private static final Map<String, FieldReader<Draft>> TABLE =
      Map.of(
          "value",
          field(SecretForm::value, (form, v) -> form.value = v),
          "overlap",
          field(
              in -> Scalars.duration(in, Duration.ZERO, MAX_OVERLAP),
              (form, v) -> form.overlap = v));

  private static final class Draft {
    private String value = "";
    private @Nullable Duration overlap;
  }

  /// Accepts only characters that are valid in a header, since the secret may be used in one.
  private static String value(JsonInput in) {
    String value = Scalars.word(in, Secret.MAX_LENGTH);
    if (!value.chars().allMatch(c -> c >= ' ' && c < 0x7f) || !value.equals(value.strip())) {
      throw new InvalidFieldException(
          "must consist of printable ASCII characters, without leading or trailing whitespace");
    }
    return value;
  }

  public static SecretForm read(String json) {
    Draft form = new Draft();
    FieldErrors errors = new FieldErrors();
    new ObjectReader<>(TABLE, Set.of()).readBody(json, form, errors);
    errors.require("value", form.value.isEmpty() ? null : form.value);
    errors.refuse();
    return new SecretForm(form.value, form.overlap);
  }

  /// Omits the secret value.
  @Override
  public String toString() {
    return "SecretForm[overlap=" + overlap + "]";
  }
}
