package io.scheduleddb.cli.terminal;

import jakarta.json.JsonNumber;
import java.math.BigDecimal;
import java.math.BigInteger;

/// A JSON number that keeps its spelling. A `BigDecimal` would turn `1e3` into `1E+3`, `0.0000001`
/// into `1E-7` and `-0` into `0`, and so change the payload that a receiver gets.
record ExactNumber(String text) implements JsonNumber {
  /// Longer numbers aren't converted unless their value is needed, because that takes quadratic
  /// time.
  private static final int MAX_CONVERTED_LENGTH = 100;

  /// Returns a number whose `toString` is `text`, which must be in JSON syntax.
  static JsonNumber of(String text) {
    if (text.length() <= MAX_CONVERTED_LENGTH && !text.contains("e") && !text.contains("E")) {
      BigDecimal value = new BigDecimal(text);
      if (value.toString().equals(text)) {
        return JsonDocuments.JSON.createValue(value);
      }
    }
    return new ExactNumber(text);
  }

  @Override
  public BigDecimal bigDecimalValue() {
    try {
      return new BigDecimal(text);
    } catch (NumberFormatException e) {
      throw CliException.badData("the number " + text + " is out of range");
    }
  }

  @Override
  public boolean isIntegral() {
    return bigDecimalValue().scale() == 0;
  }

  @Override
  public int intValue() {
    return bigDecimalValue().intValue();
  }

  @Override
  public int intValueExact() {
    return bigDecimalValue().intValueExact();
  }

  @Override
  public long longValue() {
    return bigDecimalValue().longValue();
  }

  @Override
  public long longValueExact() {
    return bigDecimalValue().longValueExact();
  }

  @Override
  public BigInteger bigIntegerValue() {
    return bigDecimalValue().toBigInteger();
  }

  @Override
  public BigInteger bigIntegerValueExact() {
    return bigDecimalValue().toBigIntegerExact();
  }

  @Override
  public double doubleValue() {
    return Double.parseDouble(text);
  }

  @Override
  public ValueType getValueType() {
    return ValueType.NUMBER;
  }

  @Override
  public String toString() {
    return text;
  }
}
