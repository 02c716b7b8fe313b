package io.scheduleddb.scheduler.delegation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.delivery.CallSender.Delivery;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.secret.SecretCipher;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeliveryCodecTest {
  @Test
  void aDelegateGetsEverythingThatTheTokenClaims() {
    var proof = new Target.Proof(null, "https://a.test");
    Target.Http target =
        new Target.Http(
            "https://a.test/",
            "POST",
            List.of(),
            null,
            Target.Body.RAW,
            Duration.ofSeconds(5),
            proof);
    Delivery sent =
        new Delivery(
            new JobId("billing/invoice"),
            false,
            target,
            Instant.EPOCH,
            1,
            "msg_1",
            7,
            null,
            "billing/mail",
            List.of(),
            List.of(),
            false,
            new CallSender.Callback("https://jobs.test/leases/sdbl_1", "{\"page\":2}"),
            null,
            Instant.ofEpochSecond(86_400));
    ProtoWriter out = new ProtoWriter();
    DeliveryCodec.write(out, sent, SecretCipher.NONE);
    ProtoReader in = new ProtoReader(out.toBytes());
    assertTrue(in.next());
    assertEquals(sent, DeliveryCodec.read(in, SecretCipher.NONE));
  }

  @Test
  void aDelegateReceivesEveryKindOfBody() {
    for (Target.Body body : Target.Body.values()) {
      Target.Http target =
          new Target.Http(
              "http://receiver.test/", "POST", List.of(), "1234", body, Duration.ofSeconds(5));
      Delivery call =
          new Delivery(new JobId("job"), false, target, Instant.EPOCH, 1, "job@0", 7, null);
      ProtoWriter out = new ProtoWriter();
      DeliveryCodec.write(out, call, SecretCipher.NONE);
      ProtoReader in = new ProtoReader(out.toBytes());
      assertTrue(in.next());
      assertEquals(call, DeliveryCodec.read(in, SecretCipher.NONE));
    }
  }
}
