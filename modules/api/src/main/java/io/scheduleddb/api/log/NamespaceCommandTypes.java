package io.scheduleddb.api.log;

import static io.scheduleddb.api.log.LogFormat.RELEASE_1_0;
import static io.scheduleddb.api.log.LogFormat.RELEASE_1_1;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.job.JobNotices;
import io.scheduleddb.api.job.Queue.Rate;
import io.scheduleddb.api.log.Command.DeleteNamespace;
import io.scheduleddb.api.log.Command.PutNamespace;
import io.scheduleddb.api.namespace.Quota;
import java.util.List;

/// Defines the wire format and the properties of the commands for namespaces.
final class NamespaceCommandTypes {
  static final List<CommandType.Builder<?>> ALL =
      List.of(
          CommandType.define(89, PutNamespace.class)
              .write(NamespaceCommandTypes::writePut)
              .read(NamespaceCommandTypes::readPut)
              .since(it ->
                  it.quota().maxBytes() == 0 && it.notices().equals(JobNotices.NONE)
                      ? RELEASE_1_0
                      : RELEASE_1_1)
              .auditSubject(it -> it.name().value())
              .takesNoLock()
              .exemptFromStorageLimits()
              .advancesNoJob(),
          CommandType.define(91, DeleteNamespace.class)
              .write((out, it) -> {
                out.text(1, it.name().value());
                out.flag(2, it.whole());
              })
              .read(in -> new DeleteNamespace(new NamespaceName(in.text(1)), in.flag(2)))
              .since(RELEASE_1_0)
              .auditSubject(it -> it.name().value())
              .takesNoLock()
              .exemptFromStorageLimits()
              .advancesNoJob());

  private NamespaceCommandTypes() {}

  static void writePut(ProtoWriter out, PutNamespace put) {
    Quota quota = put.quota();
    out.text(1, put.name().value());
    out.number(2, quota.maxJobs());
    out.maybeMessage(3, quota.createRate(), NamespaceCommandTypes::writeRate);
    out.maybeMessage(4, quota.callRate(), NamespaceCommandTypes::writeRate);
    out.number(5, quota.concurrency());
    out.number(6, quota.maxBytes());
    NoticeCommandTypes.writeRules(out, 7, put.notices());
  }

  private static void writeRate(ProtoWriter out, Rate rate) {
    out.number(1, rate.starts());
    out.number(2, rate.period().toMillis());
  }

  private static PutNamespace readPut(ProtoFields in) {
    Quota quota =
        new Quota(
            in.number(2),
            in.maybeMessage(3, NamespaceCommandTypes::readRate),
            in.maybeMessage(4, NamespaceCommandTypes::readRate),
            in.small(5),
            in.number(6));
    return new PutNamespace(
        new NamespaceName(in.text(1)), quota, NoticeCommandTypes.readRules(in, 7));
  }

  private static Rate readRate(ProtoReader message) {
    ProtoFields in = message.fields();
    return new Rate(in.small(1), in.span(2));
  }
}
