package io.scheduleddb.scheduler.step;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.Utf8Text;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.step.ChildResult;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.api.store.NoteStore;
import io.scheduleddb.scheduler.coordination.ExecutionInputs;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A parent's records of the children in one group, as part of its [StepRecords].
public record ChildList(StepRecords records, StoredStep group) {
  private static final String CHILD = "c";
  private static final String RESULT = "r";

  /// The error and the result of an unsuccessful child, by position and key.
  private static final String ERROR = "e";

  private static final String FAILURE_RESULT = "f";

  /// The keys of consecutive children, by the position of the last.
  private static final String KEYS = "p";

  private static final int KEYS_PER_RECORD = 100;
  private static final int POSITION_DIGITS = 8;
  private static final int MAX_LISTED_FAILURES = 3;

  /// More than are listed, because a child may have failed after its group had ended.
  private static final int MAX_FAILURES_READ = 16;

  private static final int MAX_LISTED_ERROR_BYTES = 200;

  /// Why a child didn't complete, and the result that its last attempt reported.
  public record Failure(String error, @Nullable String result) {
    public int bytes() {
      return Utf8Text.size(error) + Utf8Text.size(result);
    }
  }

  public @Nullable ChildRecord child(String key) {
    String text = records.get(kind(CHILD), key);
    return text == null ? null : StepCodec.child(text);
  }

  public void put(NoteStore.Writer store, String key, ChildRecord child) {
    records.put(store, kind(CHILD), key, StepCodec.encode(out -> StepCodec.write(out, child)));
  }

  /// Returns false for a group that release 1.2 has begun, whose children are listed by key.
  public boolean keepsOrder() {
    return group.group().current().total() == 0
        ? records.state().isOrdered
        : !records.range(kind(KEYS), "", 1).isEmpty();
  }

  /// Stores the order of the children that follow those counted in [#group].
  public void appendKeys(NoteStore.Writer store, List<String> keys) {
    for (int from = 0; from < keys.size(); from += KEYS_PER_RECORD) {
      List<String> part = keys.subList(from, Math.min(from + KEYS_PER_RECORD, keys.size()));
      String last = digits(group.group().current().total() + from + part.size());
      records.put(
          store,
          kind(KEYS),
          last,
          StepCodec.encode(out -> part.forEach(key -> out.maybeText(1, key))));
    }
  }

  /// Returns the result of a completed child.
  public @Nullable String result(String key) {
    return records.get(kind(RESULT), key);
  }

  public void putResult(NoteStore.Writer store, String key, @Nullable String result) {
    records.put(store, kind(RESULT), key, result);
  }

  public @Nullable Failure failure(String key, ChildRecord child) {
    String name = digits(child.position()) + key;
    String error = records.get(kind(ERROR), name);
    return error == null ? null : new Failure(error, records.get(kind(FAILURE_RESULT), name));
  }

  /// Stores the failure of a child, or removes it if `failure` is null.
  public void putFailure(
      NoteStore.Writer store, String key, ChildRecord child, @Nullable Failure failure) {
    String name = digits(child.position()) + key;
    records.put(store, kind(ERROR), name, failure == null ? null : failure.error());
    records.put(store, kind(FAILURE_RESULT), name, failure == null ? null : failure.result());
  }

  /// Returns the first unsuccessful children, with the start of their errors and without results.
  List<ChildResult> firstFailures() {
    return records.range(kind(ERROR), "", MAX_FAILURES_READ).entrySet().stream()
        .flatMap(each -> {
          String key = each.getKey().substring(POSITION_DIGITS);
          String error = Utf8Text.head(each.getValue(), MAX_LISTED_ERROR_BYTES);
          return Stream.ofNullable(child(key))
              .map(child ->
                  new ChildResult(key, child.id(), child.seenIn(group.group()), null, error, ""));
        })
        .filter(child -> child.outcome() != null && child.outcome() != Outcome.COMPLETED)
        .limit(MAX_LISTED_FAILURES)
        .toList();
  }

  /// Returns the children that follow a [ChildResult#cursor]. Each is read when it is consumed.
  public Stream<ChildResult> after(String cursor, int limit) {
    if (!keepsOrder()) {
      return records.range(kind(CHILD), cursor, limit).keySet().stream().flatMap(this::read);
    }
    if (!cursor.matches("\\d{0,9}")) {
      throw new ProblemException(
          Problem.Kind.INVALID_REQUEST,
          "the cursor isn't valid for this group; use next_cursor from the previous page");
    }
    int position = cursor.isEmpty() ? 0 : Integer.parseInt(cursor);
    List<String> keys = new ArrayList<>();
    while (keys.size() < limit) {
      var part = records.range(kind(KEYS), digits(position), 1).entrySet().stream().findFirst();
      if (part.isEmpty()) {
        break;
      }
      List<String> all = StepCodec.decode(part.get().getValue()).all(1, ProtoReader::text);
      int last = HexFormat.fromHexDigits(part.get().getKey());
      keys.addAll(all.subList(Math.max(0, all.size() - (last - position)), all.size()));
      position = last;
    }
    return keys.stream().limit(limit).flatMap(this::read);
  }

  /// Returns a child, unless its record has just been deleted.
  private Stream<ChildResult> read(String key) {
    ChildRecord child = child(key);
    if (child == null) {
      return Stream.empty();
    }
    Outcome outcome = child.seenIn(group.group());
    Failure failure = outcome == null || outcome == Outcome.COMPLETED ? null : failure(key, child);
    String result =
        outcome == Outcome.COMPLETED ? result(key) : failure == null ? null : failure.result();
    return Stream.of(
        new ChildResult(
            key,
            child.id(),
            outcome,
            ExecutionInputs.asResult(result),
            failure == null ? null : failure.error(),
            child.position() == 0 ? key : Integer.toString(child.position())));
  }

  private String kind(String prefix) {
    return prefix + group.number();
  }

  private static String digits(int position) {
    return HexFormat.of().toHexDigits(position);
  }
}
