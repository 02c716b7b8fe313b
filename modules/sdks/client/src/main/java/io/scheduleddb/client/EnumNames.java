package io.scheduleddb.client;

import java.util.Locale;

/** Converts between enum constants and their names in the API. */
final class EnumNames {
  private EnumNames() {}

  static String of(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  /** Returns the API name of a constant, and rejects the placeholder for unknown values. */
  static <E extends Enum<E>> String known(E constant, E unrecognized) {
    if (constant == unrecognized) {
      throw new IllegalArgumentException(
          constant + " cannot be sent to the server; use parameter(name, value) instead");
    }
    return of(constant);
  }

  /**
   * Returns the constant with this API name, or {@code unrecognized} if the name is unknown, for
   * example because a newer server added it.
   */
  static <E extends Enum<E>> E constant(Class<E> type, String word, E unrecognized) {
    for (E each : type.getEnumConstants()) {
      if (of(each).equals(word)) {
        return each;
      }
    }
    return unrecognized;
  }
}
