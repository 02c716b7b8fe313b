package io.scheduleddb.api.log;

import java.util.List;

/// The commands that pass outcomes on to dependent jobs.
public sealed interface DependencyCommand extends Command {
  /// Continues the work that earlier commands have left unfinished, up to a fixed limit.
  record UnblockDependents() implements DependencyCommand {}

  /// Notes, while a backup is restored, that its cluster may have unblocked an at-most-once job.
  record MarkRestored(long job) implements DependencyCommand {}

  /// The wire format and the properties of each command.
  final class Types {
    static final List<CommandType.Builder<?>> ALL =
        List.of(
            CommandType.define(106, UnblockDependents.class)
                .write((_, _) -> {})
                .read(_ -> new UnblockDependents())
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(107, MarkRestored.class)
                .write((out, it) -> out.number(1, it.job()))
                .read(in -> new MarkRestored(in.number(1)))
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob());

    private Types() {}
  }
}
