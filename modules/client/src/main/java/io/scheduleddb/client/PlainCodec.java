package io.scheduleddb.client;

import io.scheduleddb.client.json.JsonReader;
import io.scheduleddb.client.json.JsonWriter;
import io.scheduleddb.client.json.OversizedNumber;
import java.lang.invoke.MethodType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/** The default codec, which needs no JSON library. */
enum PlainCodec implements PayloadCodec {
  INSTANCE;

  @Override
  public String toJson(Object value) {
    return JsonWriter.write(value);
  }

  @Override
  public @Nullable Object fromJson(String json, Type type) {
    if (type instanceof Class<?> declared) {
      Class<?> wanted = MethodType.methodType(declared).wrap().returnType();
      Object value = JsonReader.read(json);
      if (value == null || wanted.isInstance(value)) {
        return value;
      } else if (value instanceof Number number && wanted == Integer.class) {
        return OversizedNumber.toDecimal(number).intValueExact();
      } else if (value instanceof Number number && wanted == Double.class) {
        return number.doubleValue();
      } else if (value instanceof Number number && wanted == BigDecimal.class) {
        return OversizedNumber.toDecimal(number);
      }
    }
    throw new IllegalArgumentException(
        "the value has another type, or the client needs a PayloadCodec for this type");
  }
}
