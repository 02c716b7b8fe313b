package io.scheduleddb.api.codec;

import io.scheduleddb.api.secret.Secret;
import io.scheduleddb.api.secret.Secret.Sealed;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Encodes a secret for the store, as the `Secret` message of `log.proto`.
public final class SecretCodec {
  private SecretCodec() {}

  public static byte[] toBytes(Secret secret) {
    ProtoWriter out = new ProtoWriter();
    out.text(1, secret.name());
    secret.values().forEach(value -> out.message(2, value, SecretCodec::writeValue));
    out.time(3, secret.createdAt());
    out.time(4, secret.updatedAt());
    return out.toBytes();
  }

  public static Secret read(byte[] bytes) {
    ProtoReader in = new ProtoReader(bytes);
    String name = "";
    List<Sealed> values = new ArrayList<>();
    Instant createdAt = Instant.EPOCH;
    Instant updatedAt = Instant.EPOCH;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> name = in.text();
        case 2 -> values.add(in.message(SecretCodec::readValue));
        case 3 -> createdAt = in.time();
        case 4 -> updatedAt = in.time();
        default -> in.skip();
      }
    }
    return new Secret(name, values, createdAt, updatedAt);
  }

  public static void writeValue(ProtoWriter out, Sealed value) {
    out.text(1, value.text());
    out.maybeTime(2, value.until());
  }

  public static Sealed readValue(ProtoReader in) {
    String text = "";
    @Nullable Instant until = null;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> text = in.text();
        case 2 -> until = in.time();
        default -> in.skip();
      }
    }
    return new Sealed(text, until);
  }
}
