package io.scheduleddb.api.log;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/// The wire format and the properties of one kind of command. Only the log format has a default:
/// the table of types fails to load if a definition omits another property. [Builder] describes
/// them.
record CommandType<C extends Command>(
    int field,
    Class<C> kind,
    BiConsumer<ProtoWriter, C> writer,
    Function<ProtoReader, C> reader,
    ToIntFunction<C> format,
    boolean audited,
    Function<C, @Nullable String> auditSubject,
    Function<C, @Nullable CommandLock> lock,
    BiFunction<C, InFlightView, C> withInFlight,
    ToIntFunction<C> weight,
    Function<C, @Nullable Long> advancedJob) {

  /// Starts the definition of the command that has number `field` in `Command` of `log.proto`.
  static <C extends Command> Builder<C> define(int field, Class<C> kind) {
    return new Builder<>(field, kind);
  }

  static final class Builder<C extends Command> {
    private final int field;
    private final Class<C> kind;
    private @Nullable BiConsumer<ProtoWriter, C> writer;
    private @Nullable Function<ProtoReader, C> reader;
    private ToIntFunction<C> format = _ -> LogFormat.OLDEST_WRITTEN;
    private boolean audited;
    private @Nullable Function<C, @Nullable String> auditSubject;
    private @Nullable Function<C, @Nullable CommandLock> lock;
    private BiFunction<C, InFlightView, C> withInFlight = (command, _) -> command;
    private boolean stores;
    private @Nullable ToIntFunction<C> weight;
    private @Nullable Function<C, @Nullable Long> advancedJob;

    private Builder(int field, Class<C> kind) {
      this.field = field;
      this.kind = kind;
    }

    Builder<C> write(BiConsumer<ProtoWriter, C> writer) {
      this.writer = writer;
      return this;
    }

    Builder<C> read(Function<ProtoFields, C> reader) {
      return readInOrder(in -> reader.apply(in.fields()));
    }

    /// Reads the command in a single pass, which is faster than [#read].
    Builder<C> readInOrder(Function<ProtoReader, C> reader) {
      this.reader = reader;
      return this;
    }

    /// Sets the lowest [LogFormat] in which the command can be logged, if that is later than
    /// [LogFormat#OLDEST_WRITTEN].
    Builder<C> since(int format) {
      return since(_ -> format);
    }

    Builder<C> since(ToIntFunction<C> format) {
      this.format = format;
      return this;
    }

    /// Names the resource in the command's audit record; null if it affects no single resource.
    /// Only a [ClientCommand] needs this or [#notAudited].
    Builder<C> auditSubject(Function<C, @Nullable String> auditSubject) {
      this.audited = true;
      this.auditSubject = auditSubject;
      return this;
    }

    /// Declares that the command only prepares another one, which gets the audit record.
    Builder<C> notAudited() {
      this.auditSubject = _ -> null;
      return this;
    }

    /// Sets which calls must not start between proposing the command and applying it.
    Builder<C> locks(Function<C, @Nullable CommandLock> lock) {
      this.lock = lock;
      return this;
    }

    /// Sets the lock, and how the leader copies the attempts in flight into the command.
    Builder<C> locks(
        Function<C, @Nullable CommandLock> lock, BiFunction<C, InFlightView, C> withInFlight) {
      this.withInFlight = withInFlight;
      return locks(lock);
    }

    Builder<C> takesNoLock() {
      return locks(_ -> null);
    }

    /// Declares a [StoringCommand], whose large fields use `weight` bytes of memory.
    Builder<C> stores(ToIntFunction<C> weight) {
      this.stores = true;
      this.weight = weight;
      return this;
    }

    /// Declares that the command is accepted even if a disk is full or a quota is reached.
    Builder<C> exemptFromStorageLimits() {
      this.weight = _ -> 0;
      return this;
    }

    /// Sets the number of the job whose next due time the command sets, if the reply doesn't name
    /// that job. The job is rescheduled if a calendar changed in the meantime; see [Envelope].
    Builder<C> advancesJob(Function<C, @Nullable Long> advancedJob) {
      this.advancedJob = advancedJob;
      return this;
    }

    Builder<C> advancesNoJob() {
      return advancesJob(_ -> null);
    }

    CommandType<C> build() {
      Invariant.check(
          stores == StoringCommand.class.isAssignableFrom(kind),
          "stores() must match StoringCommand",
          kind);
      if (!ClientCommand.class.isAssignableFrom(kind)) {
        var _ = notAudited();
      }
      return new CommandType<>(
          field,
          kind,
          declared(writer, "writer"),
          declared(reader, "reader"),
          format,
          audited,
          declared(auditSubject, "audit subject"),
          declared(lock, "lock"),
          withInFlight,
          declared(weight, "storage limit"),
          declared(advancedJob, "advanced job"));
    }

    private <T> T declared(@Nullable T value, String property) {
      return Objects.requireNonNull(value, kind.getSimpleName() + " declares no " + property);
    }
  }
}
