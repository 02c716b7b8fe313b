package io.scheduleddb.web.json;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.Problem.FieldError;
import io.scheduleddb.api.ProblemException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Collects the field errors of one request.
public final class FieldErrors {
  /// Enough errors to fix a request, while bounding the cost of a hostile one.
  private static final int MAX_ERRORS = 50;

  private final List<FieldError> errors = new ArrayList<>(0);

  public void add(String pointer, String detail) {
    if (errors.size() < MAX_ERRORS) {
      errors.add(new FieldError(pointer, detail));
    }
  }

  /// Adds the errors of the member `name`, including nested ones.
  public void add(String name, InvalidFieldException bad) {
    String pointer = pointer("", name);
    bad.inside().forEach(error -> add(pointer + error.pointer(), error.detail()));
  }

  /// Adds an error if the member `name` has no value, unless it already has an error.
  public void require(String name, @Nullable Object value) {
    if (value == null && !hasError(name)) {
      add(pointer("", name), "is required");
    }
  }

  /// Returns whether the member `name` has an error.
  public boolean hasError(String name) {
    if (errors.isEmpty()) {
      return false;
    }
    String pointer = pointer("", name);
    return errors.stream().anyMatch(error -> error.pointer().equals(pointer));
  }

  /// Throws any errors as an [InvalidFieldException], for the enclosing object's reader to collect.
  public void throwInside() {
    if (!errors.isEmpty()) {
      throw new InvalidFieldException(errors);
    }
  }

  /// Throws any errors as a [ProblemException].
  public void refuse() {
    Problem problem = problem();
    if (problem != null) {
      throw new ProblemException(problem);
    }
  }

  /// Returns the errors as a problem, or null if there are none.
  public @Nullable Problem problem() {
    if (errors.isEmpty()) {
      return null;
    }
    FieldError first = errors.getFirst();
    String more = errors.size() == 1 ? "" : " (and " + (errors.size() - 1) + " more)";
    return new Problem(
        Problem.Kind.INVALID_REQUEST, first.pointer() + " " + first.detail() + more, errors);
  }

  /// Returns the JSON Pointer of `name` in the object at `at`.
  public static String pointer(String at, String name) {
    String shown = name.length() > 100 ? name.substring(0, 100) : name;
    return at + "/" + shown.replace("~", "~0").replace("/", "~1");
  }
}
