package io.scheduleddb.api.codec;

import io.scheduleddb.api.job.KeyOverrides;
import io.scheduleddb.api.job.Queue;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Encodes the message `KeyOverrides` of `log.proto`, for both the log and the store.
public final class KeyOverridesCodec {
  private KeyOverridesCodec() {}

  /// Returns the stored form, or null if there are no overrides.
  public static byte @Nullable [] toBytes(KeyOverrides overrides) {
    if (overrides.isEmpty()) {
      return null;
    }
    ProtoWriter out = new ProtoWriter();
    write(out, overrides);
    return out.toBytes();
  }

  /// Decodes a result of [#toBytes].
  public static KeyOverrides fromBytes(byte @Nullable [] bytes) {
    return bytes == null ? KeyOverrides.NONE : read(new ProtoReader(bytes));
  }

  public static void write(ProtoWriter out, KeyOverrides overrides) {
    overrides.byKey().entrySet().forEach(each -> out.message(1, each, KeyOverridesCodec::writeKey));
  }

  public static KeyOverrides read(ProtoReader in) {
    Map<String, KeyOverrides.Limits> byKey = new HashMap<>();
    for (ProtoFields each : in.fields().messages(1, ProtoReader::fields)) {
      int starts = each.small(3);
      Queue.Rate rate = starts == 0 ? null : new Queue.Rate(starts, each.span(4), each.small(5));
      byKey.put(each.text(1), new KeyOverrides.Limits(each.small(2), rate));
    }
    return new KeyOverrides(byKey);
  }

  private static void writeKey(ProtoWriter out, Map.Entry<String, KeyOverrides.Limits> override) {
    out.text(1, override.getKey());
    out.number(2, override.getValue().concurrency());
    Queue.Rate rate = override.getValue().rate();
    if (rate != null) {
      out.number(3, rate.starts());
      out.span(4, rate.period());
      out.number(5, rate.burst());
    }
  }
}
