package io.scheduleddb.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;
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
}
