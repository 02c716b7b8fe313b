package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/// The secrets that go into the URL and the headers of one call. Each is read once.
final class CallSecrets {
  /// The maximum total length of the secrets in one call. A job's size limit doesn't bound this
  /// length, because that limit counts only the names of secrets, and a job can repeat a name
  /// thousands of times. Few servers accept a request whose URL and headers are longer than this.
  private static final int MAX_CHARACTERS = 16_384;

  private final UnaryOperator<String> stored;
  private final Map<String, String> values = new HashMap<>();
  private int characters;

  /// @param stored returns the value of a secret, given its name
  CallSecrets(UnaryOperator<String> stored) {
    this.stored = stored;
  }

  /// Returns the value for one reference to a secret, and counts it toward the size limit.
  ///
  /// @throws ProblemException if the secret doesn't exist or the limit is exceeded
  String take(String name) {
    String value = values.computeIfAbsent(name, stored);
    characters += value.length();
    if (characters > MAX_CHARACTERS) {
      throw new ProblemException(
          Problem.Kind.INVALID_REQUEST,
          "the secrets in the URL and the headers have more than "
              + MAX_CHARACTERS
              + " characters together");
    }
    return value;
  }

  /// Returns the value of each secret that was used.
  List<String> taken() {
    return List.copyOf(values.values());
  }
}
