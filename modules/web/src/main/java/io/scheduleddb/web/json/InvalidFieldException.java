package io.scheduleddb.web.json;

import io.scheduleddb.api.Problem.FieldError;
import java.util.List;

/// Aborts the parsing of one field. The enclosing object's reader records the errors and continues
/// with the next field. It has no stack trace, because invalid input is routine.
public final class InvalidFieldException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient List<FieldError> inside;

  public InvalidFieldException(String detail) {
    this("", detail);
  }

  /// @param below the JSON Pointer of the error, relative to the field
  public InvalidFieldException(String below, String detail) {
    this(List.of(new FieldError(below, detail)));
  }

  /// @param inside the errors, with pointers relative to the field
  InvalidFieldException(List<FieldError> inside) {
    super(inside.getFirst().detail(), null, false, false);
    this.inside = List.copyOf(inside);
  }

  public List<FieldError> inside() {
    return inside;
  }
}
