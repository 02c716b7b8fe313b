package io.scheduleddb.client.json;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * A JSON number that has too many digits to convert quickly, or an exponent that a {@link
 * BigDecimal} can't hold. It stays text, so that one job's payload can't make a whole list or poll
 * unreadable.
 */
public final class OversizedNumber extends Number {
  private static final long serialVersionUID = 1;

  private final String text;

  OversizedNumber(String text) {
    this.text = text;
  }

  /**
   * Converts any number without losing precision.
   *
   * @throws IllegalArgumentException if it is oversized or not finite
   */
  public static BigDecimal toDecimal(Number number) {
    if (number instanceof OversizedNumber) {
      throw new IllegalArgumentException(
          "the number has more than " + JsonReader.MAX_NUMBER + " digits or too large an exponent");
    }
    return number instanceof Long whole
        ? BigDecimal.valueOf(whole)
        : new BigDecimal(number.toString());
  }

  @Override
  public int intValue() {
    return toDecimal(this).intValue();
  }

  @Override
  public long longValue() {
    return toDecimal(this).longValue();
  }

  @Override
  public float floatValue() {
    return Float.parseFloat(text);
  }

  @Override
  public double doubleValue() {
    return Double.parseDouble(text);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof OversizedNumber number && text.equals(number.text);
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }

  @Override
  public String toString() {
    return text;
  }
}
