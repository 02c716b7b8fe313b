package io.scheduleddb.client;

import io.scheduleddb.client.json.JsonBinding;
import io.scheduleddb.client.json.JsonReader;
import io.scheduleddb.client.json.JsonWriter;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/** The default codec. */
enum PlainCodec implements PayloadCodec {
  INSTANCE;

  @Override
  public String toJson(Object value) {
    return JsonWriter.write(value);
  }

  @Override
  public @Nullable Object fromJson(String json, Type type) {
    return JsonBinding.read(JsonReader.read(json), type);
  }
}
