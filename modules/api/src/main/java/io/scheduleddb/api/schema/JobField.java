package io.scheduleddb.api.schema;

import io.scheduleddb.api.job.JobSpec;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A job field, as defined in [JobSchema].
///
/// @param <T> the Java type of the value
public final class JobField<T> {
  /// The field's index in [JobValues].
  final int index;

  private final String name;
  private final FieldType<T> type;
  private final String group;
  private final Function<JobSpec, @Nullable T> value;
  private final Function<JobSpec, @Nullable T> shown;
  private final @Nullable Place place;
  private final String standard;
  private final String text;
  private final String reply;

  /// The field's location in the protobuf encoding.
  ///
  /// @param required whether every job has a value. If so, a zero value isn't written, and a
  ///   missing field is read as zero
  /// @param since the lowest log format in which the field can be written, or 0 for any
  record Place(JobPart part, int number, boolean required, int since) {}

  private JobField(Row<T> row, int index, String text) {
    this.index = index;
    this.name = row.name;
    this.type = row.type;
    this.group = row.group;
    this.value = row.value;
    this.shown = row.shown != null ? row.shown : row.value;
    this.place = row.place;
    this.standard = row.standard;
    this.text = text;
    this.reply = row.reply;
  }

  /// Returns the field's name in JSON.
  public String name() {
    return name;
  }

  public FieldType<T> type() {
    return type;
  }

  /// Returns the name of the enclosing JSON object, or an empty string for a top-level field.
  public String group() {
    return group;
  }

  /// Returns the default value, or an empty string if there is no default or if the field's
  /// description explains it.
  public String standard() {
    return standard;
  }

  /// Returns the description for the API documentation.
  public String text() {
    return text;
  }

  /// Returns extra documentation that applies to the field only in responses. Most fields have
  /// none, so the result is usually empty.
  public String reply() {
    return reply;
  }

  /// Returns the field's value in `spec`, or null if it has none.
  public @Nullable T of(JobSpec spec) {
    return value.apply(spec);
  }

  /// Returns the value to include in a response, or null if it is absent or irrelevant.
  public @Nullable T shown(JobSpec spec) {
    return shown.apply(spec);
  }

  /// Returns whether the field has a value in `spec` other than the first constant of a choice,
  /// which the encoding omits.
  boolean isEncodedIn(JobSpec spec) {
    T value = of(spec);
    return value != null
        && !(type instanceof FieldType.Choice<?> choice
            && choice.numbers().constants().indexOf(value) == 0);
  }

  /// Returns whether every stored job has a value.
  public boolean isRequired() {
    return place != null && place.required();
  }

  /// Returns the field's location in the protobuf encoding, or null if the field isn't stored
  /// directly.
  @Nullable Place place() {
    return place;
  }

  @Override
  public String toString() {
    return group.isEmpty() ? name : group + "." + name;
  }

  /// A builder for a row of [JobSchema].
  static final class Row<T> {
    private final String name;
    private final FieldType<T> type;
    private String group = "";
    private Function<JobSpec, @Nullable T> value = _ -> null;
    private @Nullable Function<JobSpec, @Nullable T> shown;
    private @Nullable Place place;
    private String standard = "";
    private String reply = "";

    Row(String name, FieldType<T> type) {
      this.name = name;
      this.type = type;
    }

    Row<T> in(String group) {
      this.group = group;
      return this;
    }

    Row<T> from(Function<JobSpec, @Nullable T> value) {
      this.value = value;
      return this;
    }

    Row<T> shownWhen(BiPredicate<JobSpec, T> isShown) {
      return shownAs(spec -> {
        T stored = value.apply(spec);
        return stored != null && isShown.test(spec, stored) ? stored : null;
      });
    }

    /// Sets the value for responses, if that isn't the one that is stored.
    Row<T> shownAs(Function<JobSpec, @Nullable T> shown) {
      this.shown = shown;
      return this;
    }

    /// Declares where the field is encoded, and that every job has a value for it.
    Row<T> required(JobPart part, int number) {
      place = new Place(part, number, true, 0);
      return this;
    }

    /// Declares where the field is encoded, and that a job may omit it.
    Row<T> optional(JobPart part, int number) {
      return optional(part, number, 0);
    }

    /// Declares an optional field that the log format `since` has added.
    Row<T> optional(JobPart part, int number, int since) {
      place = new Place(part, number, false, since);
      return this;
    }

    Row<T> standard(String standard) {
      this.standard = standard;
      return this;
    }

    Row<T> reply(String reply) {
      this.reply = reply;
      return this;
    }

    JobField<T> build(int index, String text) {
      return new JobField<>(this, index, text);
    }
  }
}
