package io.scheduleddb.api.log;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.Queue.Rate;
import io.scheduleddb.api.namespace.Quota;
import java.util.List;

/// The commands for namespaces.
public sealed interface NamespaceCommand extends Command {
  /// Creates a namespace or changes its quota.
  record PutNamespace(NamespaceName name, Quota quota, JobNotifications notifications)
      implements NamespaceCommand, ClientCommand<Reply.NamespaceStored> {
    public PutNamespace(NamespaceName name, Quota quota) {
      this(name, quota, JobNotifications.NONE);
    }
  }

  /// Deletes a namespace: immediately if it is empty, otherwise incrementally.
  ///
  /// @param whole whether to delete the namespace and all of its content even if it still has jobs
  record DeleteNamespace(NamespaceName name, boolean whole)
      implements NamespaceCommand, ClientCommand<Reply.NamespaceDeleted> {}

  /// The wire format and the properties of each command.
  final class Types {
    static final List<CommandType.Builder<?>> ALL =
        List.of(
            CommandType.define(89, PutNamespace.class)
                .write(Types::writePut)
                .read(Types::readPut)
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
                .auditSubject(it -> it.name().value())
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob());

    private Types() {}

    static void writePut(ProtoWriter out, PutNamespace put) {
      Quota quota = put.quota();
      out.text(1, put.name().value());
      out.number(2, quota.maxJobs());
      out.maybeMessage(3, quota.createRate(), Types::writeRate);
      out.maybeMessage(4, quota.callRate(), Types::writeRate);
      out.number(5, quota.concurrency());
      out.number(6, quota.maxBytes());
      NotificationCommand.Types.writeRules(out, 7, put.notifications());
    }

    private static void writeRate(ProtoWriter out, Rate rate) {
      out.number(1, rate.starts());
      out.number(2, rate.period().toMillis());
    }

    private static PutNamespace readPut(ProtoFields in) {
      Quota quota =
          new Quota(
              in.number(2),
              in.maybeMessage(3, Types::readRate),
              in.maybeMessage(4, Types::readRate),
              in.small(5),
              in.number(6));
      return new PutNamespace(
          new NamespaceName(in.text(1)), quota, NotificationCommand.Types.readRules(in, 7));
    }

    private static Rate readRate(ProtoReader message) {
      ProtoFields in = message.fields();
      return new Rate(in.small(1), in.span(2));
    }
  }
}
