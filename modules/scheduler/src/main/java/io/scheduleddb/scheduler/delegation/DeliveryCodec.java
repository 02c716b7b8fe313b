package io.scheduleddb.scheduler.delegation;

import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.codec.NamedText;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.codec.UnreadableMessageException;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.delivery.CallSender.Delivery;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.OAuthClient;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.secret.SecretCipher;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Encodes a delegated call as `Delivery` of `link.proto`. A call that contains secrets is
/// encrypted with the key that all nodes share.
final class DeliveryCodec {
  /// The name under which the cipher encrypts a call.
  private static final String NAME = "delivery";

  private static final int OPEN = 2;
  private static final int SEALED = 3;

  private DeliveryCodec() {}

  /// Writes a call as either the plain or the encrypted field.
  static void write(ProtoWriter out, Delivery delivery, SecretCipher cipher) {
    if (delivery.confidential()) {
      ProtoWriter inner = new ProtoWriter();
      write(inner, delivery);
      String text = Base64.getEncoder().encodeToString(inner.toBytes());
      out.text(SEALED, cipher.seal(NAME, text));
    } else {
      out.message(OPEN, delivery, DeliveryCodec::write);
    }
  }

  /// Reads the current field of `in`. If the field isn't a call, skips it and returns null.
  static @Nullable Delivery read(ProtoReader in, SecretCipher cipher) {
    return switch (in.field()) {
      case OPEN -> in.message(DeliveryCodec::read);
      case SEALED ->
          read(new ProtoReader(Base64.getDecoder().decode(cipher.open(NAME, in.text()))));
      default -> {
        in.skip();
        yield null;
      }
    };
  }

  private static void write(ProtoWriter out, Delivery delivery) {
    Target.Http target = delivery.target();
    TraceContext trace = delivery.trace();
    out.text(1, delivery.job().value());
    out.flag(2, delivery.recurring());
    out.text(3, target.url());
    out.text(4, target.method());
    for (Target.Header header : target.headers()) {
      out.message(5, new NamedText(header.name(), header.value()), NamedText::write);
    }
    out.maybeText(6, target.payload());
    out.flag(7, target.body() == Target.Body.RAW);
    out.span(8, target.timeout());
    out.maybeText(9, target.proof().audience());
    out.maybeText(18, OAuthClient.textOrNull(target.proof().oauth()));
    out.time(10, delivery.due());
    out.number(11, delivery.attempt());
    out.text(12, delivery.executionId());
    out.number(13, delivery.fence());
    out.maybeText(14, trace == null ? null : trace.traceparent());
    delivery.signing().forEach(secret -> out.maybeText(15, secret));
    out.flag(16, target.isBinary());
    out.maybeText(17, delivery.queue());
    CallSender.Callback callback = delivery.callback();
    if (callback != null) {
      out.text(19, callback.url());
      out.maybeText(20, callback.checkpoint());
    }
    out.maybeText(21, delivery.after());
    out.maybeTime(22, delivery.movedFrom());
  }

  private static Delivery read(ProtoReader in) {
    String job = "";
    boolean recurring = false;
    String url = "";
    String method = "";
    List<Target.Header> headers = new ArrayList<>();
    @Nullable String payload = null;
    Target.Body body = Target.Body.ENVELOPE;
    Duration timeout = Duration.ZERO;
    @Nullable String audience = null;
    @Nullable OAuthClient oauth = null;
    Instant due = Instant.EPOCH;
    int attempt = 0;
    String executionId = "";
    long fence = 0;
    @Nullable String trace = null;
    @Nullable String queue = null;
    @Nullable String leaseUrl = null;
    @Nullable String checkpoint = null;
    @Nullable String after = null;
    @Nullable Instant movedFrom = null;
    List<String> signing = new ArrayList<>();
    while (in.next()) {
      switch (in.field()) {
        case 1 -> job = in.text();
        case 2 -> recurring = in.flag();
        case 3 -> url = in.text();
        case 4 -> method = in.text();
        case 5 -> {
          NamedText header = in.message(NamedText::read);
          headers.add(new Target.Header(header.name(), header.text()));
        }
        case 6 -> payload = in.text();
        case 7 -> body = in.flag() ? Target.Body.RAW : body;
        case 8 -> timeout = in.span();
        case 9 -> audience = in.text();
        case 10 -> due = in.time();
        case 11 -> attempt = in.small();
        case 12 -> executionId = in.text();
        case 13 -> fence = in.number();
        case 14 -> trace = in.text();
        case 15 -> signing.add(in.text());
        case 16 -> body = in.flag() ? Target.Body.BASE64 : body;
        case 17 -> queue = in.text();
        case 18 -> oauth = OAuthClient.parse(in.text());
        case 19 -> leaseUrl = in.text();
        case 20 -> checkpoint = in.text();
        case 21 -> after = in.text();
        case 22 -> movedFrom = in.time();
        default -> in.skip();
      }
    }
    Target.Http target =
        new Target.Http(
            url, method, headers, payload, body, timeout, new Target.Proof(null, audience, oauth));
    return new Delivery(
        new JobId(job),
        recurring,
        target,
        due,
        attempt,
        executionId,
        fence,
        trace == null ? null : TraceContext.parse(trace),
        queue,
        signing,
        List.of(),
        false,
        leaseUrl == null ? null : new CallSender.Callback(leaseUrl, checkpoint),
        after,
        movedFrom);
  }

  static Delivery required(@Nullable Delivery delivery) {
    if (delivery == null) {
      throw new UnreadableMessageException("a call without its delivery");
    }
    return delivery;
  }
}
