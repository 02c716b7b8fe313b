package io.scheduleddb.consensus.codec;

import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.IdempotencyKey;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Encodes `CreateJobs` and `UseKey` of `log.proto`.
final class BatchCommandCodec {
  private BatchCommandCodec() {}

  static void writeCreate(ProtoWriter out, Command.CreateJobs create) {
    create.jobs().forEach(each -> out.message(1, each, JobCommandCodec::writeCreate));
    IdempotencyKey key = create.key();
    if (key != null) {
      out.message(2, key, BatchCommandCodec::writeKey);
    }
  }

  static Command readCreate(ProtoReader in) {
    List<Command.CreateJob> jobs = new ArrayList<>();
    @Nullable IdempotencyKey key = null;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> jobs.add(in.message(JobCommandCodec::readCreate));
        case 2 -> key = in.message(BatchCommandCodec::readKey);
        default -> in.skip();
      }
    }
    return new Command.CreateJobs(jobs, key);
  }

  static void writeKey(ProtoWriter out, IdempotencyKey key) {
    out.text(1, key.value());
    out.text(2, key.fingerprint());
  }

  static IdempotencyKey readKey(ProtoReader in) {
    String value = "";
    String fingerprint = "";
    while (in.next()) {
      switch (in.field()) {
        case 1 -> value = in.text();
        case 2 -> fingerprint = in.text();
        default -> in.skip();
      }
    }
    return new IdempotencyKey(value, fingerprint);
  }
}
