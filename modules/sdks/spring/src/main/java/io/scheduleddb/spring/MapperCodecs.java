package io.scheduleddb.spring;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.scheduleddb.client.PayloadCodec;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.json.JsonMapper;

/**
 * Adapts the application's JSON mapper: Jackson 3, or Jackson 2 if the application uses that
 * instead. Each adapter is a separate class, so that it is loaded only if its library is present.
 *
 * <p>A value of a generic type is written inside an {@code AtomicReference}, which adds nothing to
 * the JSON. Jackson then treats it like a property: the declared type supplies the type IDs, and
 * the actual class the fields. As a root type, it would drop the fields of subclasses. Other values
 * need that only with default typing.
 */
final class MapperCodecs {
  private MapperCodecs() {}

  static PayloadCodec find(BeanFactory beans) {
    PayloadCodec codec = null;
    if (isPresent("tools.jackson.databind.json.JsonMapper")) {
      codec = Jackson3.find(beans);
    }
    if (codec == null && isPresent("com.fasterxml.jackson.databind.ObjectMapper")) {
      codec = Jackson2.find(beans);
    }
    return codec == null ? PayloadCodec.plain() : codec;
  }

  private static boolean isPresent(String className) {
    return ClassUtils.isPresent(className, MapperCodecs.class.getClassLoader());
  }

  private record Jackson3(JsonMapper mapper) implements PayloadCodec {
    static @Nullable PayloadCodec find(BeanFactory beans) {
      JsonMapper mapper = beans.getBeanProvider(JsonMapper.class).getIfUnique();
      return mapper == null ? null : new Jackson3(mapper);
    }

    @Override
    public String toJson(Object value) {
      return mapper.writeValueAsString(value);
    }

    @Override
    public String toJson(Object value, Type type) {
      var declared = mapper.constructType(type);
      boolean needsType =
          declared.hasGenericTypes()
              || mapper.serializationConfig().getDefaultTyper(declared) != null;
      if (!needsType
          || !declared.getRawClass().isInstance(value)
          || mapper.isEnabled(tools.jackson.databind.SerializationFeature.WRAP_ROOT_VALUE)) {
        return toJson(value);
      }
      return mapper
          .writer()
          .forType(mapper.getTypeFactory().constructReferenceType(AtomicReference.class, declared))
          .writeValueAsString(new AtomicReference<>(value));
    }

    @Override
    public @Nullable Object fromJson(String json, Type type) {
      return mapper.readValue(json, mapper.constructType(type));
    }
  }

  private record Jackson2(ObjectMapper mapper) implements PayloadCodec {
    static @Nullable PayloadCodec find(BeanFactory beans) {
      ObjectMapper mapper = beans.getBeanProvider(ObjectMapper.class).getIfUnique();
      return mapper == null ? null : new Jackson2(mapper);
    }

    @Override
    public String toJson(Object value) throws IOException {
      return mapper.writeValueAsString(value);
    }

    @Override
    public String toJson(Object value, Type type) throws IOException {
      var declared = mapper.constructType(type);
      boolean needsType =
          declared.hasGenericTypes()
              || mapper.getSerializationConfig().getDefaultTyper(declared) != null;
      if (!needsType
          || !declared.getRawClass().isInstance(value)
          || mapper.isEnabled(SerializationFeature.WRAP_ROOT_VALUE)) {
        return toJson(value);
      }
      return mapper
          .writer()
          .forType(mapper.getTypeFactory().constructReferenceType(AtomicReference.class, declared))
          .writeValueAsString(new AtomicReference<>(value));
    }

    @Override
    public @Nullable Object fromJson(String json, Type type) throws IOException {
      return mapper.readValue(json, mapper.constructType(type));
    }
  }
}
