package io.scheduleddb.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.Test;

class PayloadCodecTest {
  record Order(long id) {}

  private static final PayloadCodec ORDERS =
      new PayloadCodec() {
        @Override
        public String toJson(Object value) {
          return "{\"order\":" + ((Order) value).id() + "}";
        }

        @Override
        public Object fromJson(String json, Type type) {
          return new Order(JsonObject.parse(json).integer("order").orElseThrow());
        }
      };

  private final NewJob job = NewJob.in(Duration.ZERO).payload(new Order(1234567890123456789L));

  @Test
  void everyRequestWithAPayloadUsesTheCodec() throws Exception {
    try (ScriptedNode node =
        new ScriptedNode(ScriptedNode.response(200, "{\"payload\":{\"order\":7}}"))) {
      Jobs jobs = ScheduledDbClient.builder(node.url()).payloadCodec(ORDERS).build().jobs();
      assertEquals(new Order(7), jobs.create(job).payload(Order.class, ORDERS));
      jobs.preview(job);
      jobs.replace("a", job);
      jobs.createAll(List.of(job));
      jobs.change("a", new JobChange().payload(new Order(1234567890123456789L)));
      assertEquals(5, node.requests().size());
      node.requests()
          .forEach(each -> assertTrue(each.body().contains("{\"order\":1234567890123456789}")));
    }
  }

  @Test
  void aPayloadThatIsAlreadyJsonBypassesTheCodec() {
    JsonObject json = job.payloadJson("[null,19.90]").toJson(ORDERS);
    assertEquals("{\"delay\":\"PT0S\",\"payload\":[null,19.90]}", json.toString());
    assertEquals(json, NewJob.fromJson(json).toJson(ORDERS));
  }

  @Test
  void withoutACodecTheErrorNamesTheRemedy() {
    job.payload(Optional.of(new Order(1)));
    var thrown =
        assertThrows(IllegalArgumentException.class, () -> job.toJson(PayloadCodec.plain()));
    assertTrue(thrown.getMessage().contains("PayloadCodec"), thrown.getMessage());
    assertTrue(job.toString().contains("Order[id="), job.toString());
  }

  @Test
  void thePlainCodecNeverRoundsAnInteger() {
    assertEquals(7, (Integer) Payloads.decode(7L, int.class, PayloadCodec.plain()));
    assertThrows(
        IllegalArgumentException.class,
        () -> Payloads.decode(1L << 40, Integer.class, PayloadCodec.plain()));
  }

  static class Item {}

  static class Parcel extends Item {}

  sealed interface Message {}

  record Mail(String to) implements Message {}

  @Test
  void aPayloadThatItsTaskCannotReadIsStoredWithOneWarning() throws Exception {
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    StreamHandler handler = new StreamHandler(log, new SimpleFormatter());
    Logger logger = Logger.getLogger("io.scheduleddb.client");
    logger.setLevel(Level.WARNING);
    logger.addHandler(handler);
    try {
      Task.of("read", Mail.class).job(new Mail("ada")).toJson(PayloadCodec.plain());
      for (int i = 0; i < 2; i++) {
        JsonObject json =
            Task.of("send", Message.class).job(new Mail("ada")).toJson(PayloadCodec.plain());
        assertEquals(Map.of("to", "ada"), json.value("payload"));
      }
      PayloadCodec items =
          new PayloadCodec() {
            @Override
            public String toJson(Object value) {
              return "0";
            }

            @Override
            public Object fromJson(String json, Type type) {
              return new Item();
            }
          };
      Task.of("pack", Item.class).job(new Parcel()).toJson(items);
      assertTrue(BackgroundLog.flush());
      handler.flush();
    } finally {
      logger.removeHandler(handler);
      logger.setLevel(null);
    }
    List<String> warnings =
        log.toString(UTF_8).lines().filter(line -> line.contains("read back")).toList();
    assertEquals(2, warnings.size(), warnings::toString);
    assertTrue(warnings.get(1).endsWith("subclass " + Parcel.class.getName()), warnings::toString);
    assertTrue(warnings.get(0).contains(Message.class.getName()), warnings::toString);
  }

  record Orders(List<Order> items, int total) implements Iterable<Order> {
    @Override
    public Iterator<Order> iterator() {
      return items.iterator();
    }
  }

  @Test
  void anIterableRecordKeepsItsComponents() throws Exception {
    assertEquals(
        "{\"items\":[{\"id\":1}],\"total\":9}",
        PayloadCodec.plain().toJson(new Orders(List.of(new Order(1)), 9)));
  }

  enum Size {
    SMALL
  }

  record Box<T>(Set<T> items, Size size, Instant packedAt, int count) {}

  @Test
  void thePlainCodecConvertsNestedGenericRecords() {
    var value =
        Map.of(
            "a",
            new Box<>(
                Set.of(new Box<>(Set.of(new Order(Long.MAX_VALUE)), null, null, 1)),
                Size.SMALL,
                Instant.EPOCH,
                2));
    Type type = new TypeRef<Map<String, Box<Box<Order>>>>() {}.type();
    assertEquals(
        value,
        Payloads.decode(Payloads.encode(value, PayloadCodec.plain()), type, PayloadCodec.plain()));
  }

  @Test
  void thePlainCodecNamesTheFieldThatDoesNotFit() {
    Map.of(
            "{}",
            "count: the value is missing",
            "{\"count\":1.5}",
            "count: ",
            "{\"size\":\"BIG\"}",
            "size: the value is \"BIG\"")
        .forEach((json, expected) -> {
          String message =
              assertThrows(
                      IllegalArgumentException.class,
                      () -> PayloadCodec.plain().fromJson(json, Box.class))
                  .getMessage();
          assertTrue(message.startsWith(expected), message);
        });
  }
}
