package io.scheduleddb.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.scheduleddb.client.PayloadCodec;
import io.scheduleddb.client.Task;
import io.scheduleddb.client.TypeRef;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import tools.jackson.databind.json.JsonMapper;

class MapperCodecsTest {
  private static final String MAIL = "{\"kind\":\"mail\",\"to\":\"ada\"}";
  private static final String PARCEL = "{\"id\":1,\"weight\":2}";

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
  @JsonSubTypes(@JsonSubTypes.Type(value = Mail.class, name = "mail"))
  sealed interface Message {}

  record Mail(String to) implements Message {}

  record Envelope<T>(T content) {}

  static class Item {
    public int id = 1;
  }

  static class Parcel extends Item {
    public int weight = 2;
  }

  static Stream<PayloadCodec> codecs() {
    return Stream.of(new ObjectMapper(), new JsonMapper())
        .map(mapper -> MapperCodecs.find(new StaticListableBeanFactory(Map.of("mapper", mapper))));
  }

  private static <P> String payload(TypeRef<P> type, P value, PayloadCodec codec) {
    String job = Task.of("a", type, type).job(value).toJson(codec).toString();
    return job.substring(job.indexOf("\"payload\":") + "\"payload\":".length(), job.length() - 1);
  }

  @ParameterizedTest
  @MethodSource("codecs")
  void theDeclaredTypeSuppliesTheTypeIds(PayloadCodec codec) {
    Message mail = new Mail("ada");
    assertEquals(MAIL, payload(new TypeRef<Message>() {}, mail, codec));
    assertEquals("[" + MAIL + "]", payload(new TypeRef<List<Message>>() {}, List.of(mail), codec));
    assertEquals(
        "{\"a\":[" + MAIL + "]}",
        payload(
            new TypeRef<Map<String, List<? extends Message>>>() {},
            Map.of("a", List.of(mail)),
            codec));
    assertEquals(
        "{\"content\":" + MAIL + "}",
        payload(new TypeRef<Envelope<Message>>() {}, new Envelope<>(mail), codec));
  }

  @ParameterizedTest
  @MethodSource("codecs")
  void aValueKeepsItsOwnTypeIdUnderAnotherDeclaredType(PayloadCodec codec) {
    assertEquals(MAIL, payload(new TypeRef<Object>() {}, new Mail("ada"), codec));
    assertEquals(MAIL, payload(new TypeRef<Record>() {}, new Mail("ada"), codec));
  }

  @ParameterizedTest
  @MethodSource("codecs")
  void aSubclassKeepsItsFields(PayloadCodec codec) {
    assertEquals(PARCEL, payload(new TypeRef<Item>() {}, new Parcel(), codec));
    assertEquals(
        "[" + PARCEL + "]", payload(new TypeRef<List<Item>>() {}, List.of(new Parcel()), codec));
  }

  @Test
  void defaultTypingAppliesToTheDeclaredType() throws Exception {
    ObjectMapper mapper = new ObjectMapper();
    mapper.activateDefaultTyping(mapper.getPolymorphicTypeValidator());
    PayloadCodec codec = MapperCodecs.find(new StaticListableBeanFactory(Map.of("mapper", mapper)));
    Envelope<String> value = new Envelope<>("a");
    assertEquals(value, codec.fromJson(codec.toJson(value, Record.class), Record.class));
  }
}
