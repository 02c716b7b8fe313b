package io.scheduleddb.api.schema;

import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.job.JobSpec;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// An encoded job spec without its ID, URL and handler. The store has columns for those, and
/// doesn't repeat them in the encoding.
public final class SplitSpec {
  private static final int ID = JobSpecCodec.number(JobSchema.ID);
  private static final int URL = JobSpecCodec.number(JobSchema.WEBHOOK_URL);
  private static final int HANDLER = JobSpecCodec.number(JobSchema.HANDLER);

  private static final int PAYLOAD = JobSpecCodec.number(JobSchema.PAYLOAD);
  private static final int CONCURRENCY_KEY = JobSpecCodec.number(JobSchema.CONCURRENCY_KEY);
  private static final int UNIQUE_KEY = JobSpecCodec.number(JobSchema.UNIQUE_KEY);

  private final ProtoWriter body = new ProtoWriter();
  private @Nullable String url;
  private @Nullable String handler;

  /// Splits the output of [JobSpecCodec#bytes].
  public SplitSpec(byte[] encoded) {
    ProtoReader in = new ProtoReader(encoded);
    while (in.next()) {
      if (in.field() == ID) {
        in.skip();
      } else if (in.field() == JobPart.TARGET.number) {
        body.message(in.field(), in, (_, target) -> target.message(this::splitTarget));
      } else {
        in.copyTo(body);
      }
    }
  }

  private boolean splitTarget(ProtoReader in) {
    while (in.next()) {
      if (in.field() == URL) {
        url = in.text();
      } else if (in.field() == HANDLER) {
        handler = in.text();
      } else {
        in.copyTo(body);
      }
    }
    return true;
  }

  /// Decodes a spec from its parts.
  public static JobSpec join(
      String id, byte[] body, @Nullable String url, @Nullable String handler) {
    return JobSpecCodec.read(
        new ProtoReader(body),
        values -> {
          values.set(JobSchema.ID, id);
          values.set(JobSchema.WEBHOOK_URL, url);
          values.set(JobSchema.HANDLER, handler);
        });
  }

  /// Returns, in hexadecimal, the two bytes that precede `on_failure` in a [#body]. A body without
  /// them has no such rule, so a search doesn't need to decode it.
  public static String onFailureTag() {
    int tag = (JobSpecCodec.number(JobSchema.ON_FAILURE) << 3) | 2;
    return "%02x%02x".formatted((tag & 0x7f) | 0x80, tag >> 7);
  }

  /// Returns the JSON payload in a [#body], or null, without decoding the other fields.
  public static @Nullable String payload(byte[] body) {
    return text(body, JobPart.TARGET, PAYLOAD);
  }

  /// Like [#payload], for the concurrency key.
  public static @Nullable String concurrencyKey(byte[] body) {
    return text(body, JobPart.LINE, CONCURRENCY_KEY);
  }

  /// Like [#payload], for the unique key.
  public static @Nullable String uniqueKey(byte[] body) {
    return text(body, JobPart.POLICIES, UNIQUE_KEY);
  }

  private static @Nullable String text(byte[] body, JobPart part, int field) {
    ProtoReader in = new ProtoReader(body);
    return skipTo(part.number, in)
        ? in.message(message -> text(message, field)).orElse(null)
        : null;
  }

  private static Optional<String> text(ProtoReader in, int field) {
    String text = null;
    while (skipTo(field, in)) {
      text = in.text();
    }
    return Optional.ofNullable(text);
  }

  private static boolean skipTo(int field, ProtoReader in) {
    while (in.next()) {
      if (in.field() == field) {
        return true;
      }
      in.skip();
    }
    return false;
  }

  public byte[] body() {
    return body.toBytes();
  }

  public @Nullable String url() {
    return url;
  }

  public @Nullable String handler() {
    return handler;
  }
}
