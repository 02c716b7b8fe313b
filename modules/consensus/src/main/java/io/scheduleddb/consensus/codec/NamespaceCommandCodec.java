package io.scheduleddb.consensus.codec;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.job.Queue.Rate;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.namespace.Quota;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Encodes `PutNamespace` and `DeleteNamespace` of `log.proto`.
final class NamespaceCommandCodec {
  private NamespaceCommandCodec() {}

  static void writePut(ProtoWriter out, Command.PutNamespace put) {
    Quota quota = put.quota();
    out.text(1, put.name().value());
    out.number(2, quota.maxJobs());
    if (quota.createRate() != null) {
      out.message(3, quota.createRate(), NamespaceCommandCodec::writeRate);
    }
    if (quota.callRate() != null) {
      out.message(4, quota.callRate(), NamespaceCommandCodec::writeRate);
    }
    out.number(5, quota.concurrency());
    out.number(6, quota.maxBytes());
    NoticeCommandCodec.write(out, 7, put.notices());
  }

  private static void writeRate(ProtoWriter out, Rate rate) {
    out.number(1, rate.starts());
    out.number(2, rate.period().toMillis());
  }

  static Command readPut(ProtoReader in) {
    String name = "";
    long maxJobs = 0;
    @Nullable Rate creates = null;
    @Nullable Rate calls = null;
    int concurrency = 0;
    long maxBytes = 0;
    @Nullable String onFailure = null;
    @Nullable String onSuccess = null;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> name = in.text();
        case 2 -> maxJobs = in.number();
        case 3 -> creates = in.message(NamespaceCommandCodec::readRate);
        case 4 -> calls = in.message(NamespaceCommandCodec::readRate);
        case 5 -> concurrency = in.small();
        case 6 -> maxBytes = in.number();
        case 7 -> onFailure = in.text();
        case 8 -> onSuccess = in.text();
        default -> in.skip();
      }
    }
    return new Command.PutNamespace(
        new NamespaceName(name),
        new Quota(maxJobs, creates, calls, concurrency, maxBytes),
        NoticeCommandCodec.notices(onFailure, onSuccess));
  }

  private static Rate readRate(ProtoReader in) {
    int starts = 0;
    long period = 0;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> starts = in.small();
        case 2 -> period = in.number();
        default -> in.skip();
      }
    }
    return new Rate(starts, Duration.ofMillis(period));
  }

  static void writeDelete(ProtoWriter out, Command.DeleteNamespace delete) {
    out.text(1, delete.name().value());
    out.flag(2, delete.whole());
  }

  static Command readDelete(ProtoReader in) {
    String name = "";
    boolean whole = false;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> name = in.text();
        case 2 -> whole = in.flag();
        default -> in.skip();
      }
    }
    return new Command.DeleteNamespace(new NamespaceName(name), whole);
  }
}
