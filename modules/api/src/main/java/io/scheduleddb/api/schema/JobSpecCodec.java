package io.scheduleddb.api.schema;

import io.scheduleddb.api.codec.NamedText;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.codec.UnreadableMessageException;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.OAuthClient;
import io.scheduleddb.api.job.RetryOn;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schedule.ScheduleEdit;
import io.scheduleddb.api.schema.JobField.Place;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Encodes a job for the log and the store, as the `JobSpec` message of `log.proto`. Fields are
/// written in numerical order, so equal jobs have equal bytes.
public final class JobSpecCodec {
  /// The field number of `Target.uncalled`. This flag is written for a [Target.None]. It states
  /// explicitly that applying the log entry requires support for jobs without a URL.
  private static final int UNCALLED = 7;

  private static final Map<JobPart, Message> MESSAGES = new EnumMap<>(JobPart.class);

  private static final List<JobPart> PARTS = List.of(JobPart.values());

  /// The writers for the fields of the top-level message, in order.
  private static final List<BiConsumer<ProtoWriter, JobSpec>> STEPS = steps();

  private JobSpecCodec() {}

  private static List<BiConsumer<ProtoWriter, JobSpec>> steps() {
    Map<Integer, BiConsumer<ProtoWriter, JobSpec>> steps = new TreeMap<>();
    for (JobPart part : JobPart.values()) {
      List<JobField<?>> fields =
          JobSchema.fields().stream()
              .filter(field -> field.place() != null && field.place().part() == part)
              .sorted(Comparator.comparingInt(JobSpecCodec::number))
              .toList();
      MESSAGES.put(part, Message.of(fields));
      if (part == JobPart.SPEC) {
        fields.forEach(field -> steps.put(number(field), writer(field)));
      } else {
        steps.put(part.number, writer(part, fields));
      }
    }
    steps.put(ScheduleCodec.FIRST, (out, spec) -> ScheduleCodec.write(out, spec.schedule()));
    steps.put(ScheduleCodec.LATER, (out, spec) -> ScheduleCodec.writeLater(out, spec.schedule()));
    steps.put(
        ScheduleCodec.AFTER,
        (out, spec) -> ScheduleCodec.writeWithoutInstants(out, spec.schedule()));
    steps.put(
        ScheduleEditCodec.FIELD,
        (out, spec) ->
            out.maybeMessage(ScheduleEditCodec.FIELD, spec.edit(), ScheduleEditCodec::write));
    return List.copyOf(steps.values());
  }

  static int number(JobField<?> field) {
    Place place = field.place();
    return place == null ? 0 : place.number();
  }

  /// Encodes a job.
  public static byte[] bytes(JobSpec spec) {
    ProtoWriter out = new ProtoWriter();
    write(out, spec);
    return out.toBytes();
  }

  public static void write(ProtoWriter out, JobSpec spec) {
    for (BiConsumer<ProtoWriter, JobSpec> step : STEPS) {
      step.accept(out, spec);
    }
  }

  private static BiConsumer<ProtoWriter, JobSpec> writer(JobPart part, List<JobField<?>> fields) {
    FieldWriter[] writers = fields.stream().map(JobSpecCodec::writer).toArray(FieldWriter[]::new);
    BiConsumer<ProtoWriter, JobSpec> content =
        (out, spec) -> {
          for (FieldWriter writer : writers) {
            writer.accept(out, spec);
          }
          if (part == JobPart.TARGET) {
            out.flag(UNCALLED, spec.target() instanceof Target.None);
          }
        };
    return (out, spec) -> {
      if (part.isIn(spec)) {
        out.message(part.number, spec, content);
      }
    };
  }

  private static FieldWriter writer(JobField<?> field) {
    return new FieldWriter(field, writer(Objects.requireNonNull(field.place()), field.type()));
  }

  /// Its encoding is chosen once, because a `switch` over types is slow with the quick compiler.
  private record FieldWriter(JobField<?> field, BiConsumer<ProtoWriter, Object> encoding)
      implements BiConsumer<ProtoWriter, JobSpec> {
    @Override
    public void accept(ProtoWriter out, JobSpec spec) {
      Object value = field.of(spec);
      if (value != null) {
        encoding.accept(out, value);
      }
    }
  }

  /// Returns the encoding of a value. The casts are safe because `value` has the field's type,
  /// although the compiler can't infer that from the `switch` patterns.
  @SuppressWarnings("unchecked")
  private static BiConsumer<ProtoWriter, Object> writer(Place place, FieldType<?> type) {
    int number = place.number();
    return switch (type) {
      case FieldType.Text _,
          FieldType.Name _,
          FieldType.Address _,
          FieldType.Method _,
          FieldType.Bytes _,
          FieldType.Json _ ->
          place.required()
              ? (out, value) -> out.text(number, (String) value)
              : (out, value) -> out.maybeText(number, (String) value);
      case FieldType.Choice<?> choice ->
          (out, value) -> out.number(number, choice.numbers().constants().indexOf(value));
      case FieldType.Bool _ when !place.required() ->
          (out, value) -> out.maybeNumber(number, (Boolean) value ? 1 : 0);
      case FieldType.Flag _, FieldType.Bool _ -> (out, value) -> out.flag(number, (Boolean) value);
      case FieldType.Whole _ -> (out, value) -> out.number(number, (Long) value);
      case FieldType.Decimal _ -> (out, value) -> out.decimal(number, (Double) value);
      case FieldType.Span _ when place.required() ->
          (out, value) -> out.span(number, (Duration) value);
      case FieldType.Span _ -> (out, value) -> out.maybeSpan(number, (Duration) value);
      case FieldType.Moment _ -> (out, value) -> out.maybeTime(number, (Instant) value);
      case FieldType.Names _ ->
          (out, value) -> ((List<String>) value).forEach(name -> out.maybeText(number, name));
      case FieldType.Times _ -> (out, value) -> out.maybeText(number, ((Exclusions) value).text());
      case FieldType.OAuth _ -> (out, value) -> out.maybeText(number, ((OAuthClient) value).text());
      case FieldType.Causes _ -> (out, value) -> out.maybeText(number, ((RetryOn) value).text());
      case FieldType.Notification _ ->
          (out, value) -> out.maybeText(number, ((NotificationRule) value).text());
      case FieldType.Headers _ ->
          (out, value) ->
              ((List<Target.Header>) value)
                  .forEach(header -> write(out, number, header.name(), header.value()));
      case FieldType.Labels _ ->
          (out, value) ->
              ((Map<String, String>) value).forEach((name, text) -> write(out, number, name, text));
      case FieldType.Interval _ -> throw new IllegalStateException("a schedule has its own codec");
    };
  }

  private static void write(ProtoWriter out, int field, String name, String text) {
    out.message(field, new NamedText(name, text), NamedText::write);
  }

  /// Decodes the output of [#bytes].
  ///
  /// @throws UnreadableMessageException if the input is malformed
  public static JobSpec read(byte[] bytes) {
    return read(new ProtoReader(bytes));
  }

  /// Reads the remaining fields of the current message.
  public static JobSpec read(ProtoReader in) {
    return read(in, _ -> {});
  }

  /// Like [#read(ProtoReader)], for a message that lacks the values that `others` sets.
  static JobSpec read(ProtoReader in, Consumer<JobValues> others) {
    JobValues values = new JobValues();
    @Nullable Schedule schedule = null;
    @Nullable ScheduleEdit edit = null;
    setZeroValues(JobPart.SPEC, values);
    setZeroValues(JobPart.POLICIES, values);
    while (in.next()) {
      JobPart part = part(in.field());
      if (ScheduleCodec.isSchedule(in.field())) {
        schedule = ScheduleCodec.read(in);
      } else if (in.field() == ScheduleEditCodec.FIELD) {
        edit = in.message(ScheduleEditCodec::read);
      } else if (part == null) {
        read(in, JobPart.SPEC, values);
      } else {
        setZeroValues(part, values);
        in.message(inner -> readPart(inner, part, values));
      }
    }
    if (schedule == null || values.get(JobSchema.TIMEOUT) == null) {
      throw new UnreadableMessageException("a job without a schedule or a target");
    }
    others.accept(values);
    return values.spec(schedule).withEdit(edit);
  }

  private static @Nullable JobPart part(int number) {
    for (JobPart part : PARTS) {
      if (part.number == number) {
        return part;
      }
    }
    return null;
  }

  private static Message message(JobPart part) {
    return Objects.requireNonNull(MESSAGES.get(part));
  }

  private static JobPart readPart(ProtoReader in, JobPart part, JobValues values) {
    while (in.next()) {
      read(in, part, values);
    }
    return part;
  }

  /// Sets the required fields of a message to their zero values, which the encoding omits.
  private static void setZeroValues(JobPart part, JobValues values) {
    for (ZeroValue<?> zero : message(part).zeroValues) {
      zero.set(values);
    }
  }

  private static void read(ProtoReader in, JobPart part, JobValues values) {
    JobField<?> field = message(part).field(in.field());
    if (field == null) {
      in.skip();
    } else {
      readField(in, field, values);
    }
  }

  @SuppressWarnings("unchecked")
  private static <T> void readField(ProtoReader in, JobField<T> field, JobValues values) {
    Object value =
        switch (field.type()) {
          case FieldType.Text _,
              FieldType.Name _,
              FieldType.Address _,
              FieldType.Method _,
              FieldType.Bytes _,
              FieldType.Json _ ->
              in.text();
          case FieldType.Choice<?> choice -> choice.numbers().read(in);
          case FieldType.Flag _, FieldType.Bool _ -> in.flag();
          case FieldType.Whole _ -> in.number();
          case FieldType.Decimal _ -> in.decimal();
          case FieldType.Span _ -> in.span();
          case FieldType.Moment _ -> in.time();
          case FieldType.Names _ -> plus((List<String>) values.get(field), in.text());
          case FieldType.Times _ -> Exclusions.parse(in.text());
          case FieldType.OAuth _ -> OAuthClient.parse(in.text());
          case FieldType.Causes _ -> RetryOn.parse(in.text());
          case FieldType.Notification _ -> NotificationRule.parse(in.text());
          case FieldType.Headers _ -> {
            NamedText pair = in.message(NamedText::read);
            yield plus(
                (List<Target.Header>) values.get(field),
                new Target.Header(pair.name(), pair.text()));
          }
          case FieldType.Labels _ -> {
            Map<String, String> before = (Map<String, String>) values.get(field);
            Map<String, String> labels = before == null ? new TreeMap<>() : before;
            NamedText pair = in.message(NamedText::read);
            labels.put(pair.name(), pair.text());
            yield labels;
          }
          case FieldType.Interval _ ->
              throw new IllegalStateException("a schedule has its own codec");
        };
    values.set(field, (T) value);
  }

  private static <E> List<E> plus(@Nullable List<E> before, E one) {
    List<E> all = before == null ? new ArrayList<>() : before;
    all.add(one);
    return all;
  }

  /// The lookup tables of a message, which are precomputed because decoding uses them for every
  /// field.
  ///
  /// @param byNumber null for unused numbers
  private record Message(@Nullable JobField<?>[] byNumber, List<ZeroValue<?>> zeroValues) {

    static Message of(List<JobField<?>> fields) {
      int last = fields.isEmpty() ? 0 : number(fields.getLast());
      @Nullable JobField<?>[] byNumber = new JobField<?>[last + 1];
      List<ZeroValue<?>> zeroValues = new ArrayList<>();
      for (JobField<?> field : fields) {
        byNumber[number(field)] = field;
        Place place = field.place();
        if (place != null && place.required()) {
          zeroValues.add(ZeroValue.of(field));
        }
      }
      return new Message(byNumber, List.copyOf(zeroValues));
    }

    @Nullable JobField<?> field(int number) {
      return number < byNumber.length ? byNumber[number] : null;
    }
  }

  /// The zero value that a required field gets when the encoding omits the field.
  private record ZeroValue<T>(JobField<T> field, T zero) {
    @SuppressWarnings("unchecked")
    static <T> ZeroValue<T> of(JobField<T> field) {
      Object zero =
          switch (field.type()) {
            case FieldType.Choice<?> choice -> choice.numbers().constants().getFirst();
            case FieldType.Flag _, FieldType.Bool _ -> false;
            case FieldType.Whole _ -> 0L;
            case FieldType.Decimal _ -> 0.0;
            case FieldType.Span _ -> Duration.ZERO;
            default -> "";
          };
      return new ZeroValue<>(field, (T) zero);
    }

    void set(JobValues values) {
      values.set(field, zero);
    }
  }
}
