package io.scheduleddb.scheduler.step;

import io.scheduleddb.api.step.StepNames;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.api.store.NoteStore;
import org.jspecify.annotations.Nullable;

/// The events with one name, as part of an execution's [StepRecords].
///
/// Each is a use of the name. The uses have no gaps, and all but the last have a value or have
/// timed out.
public record EventList(StepRecords records, String name) {
  /// The use of each event with an ID, by name and ID. These records outlast the completion.
  static final String ID = "u";

  /// Returns the name's last use, or null if it has none. A first use can be of another kind.
  public @Nullable StoredStep last() {
    StoredStep last = records.step(name);
    int known = 1;
    int highest = last != null && isEvent(last) && last.isDone() ? records.state().steps : 1;
    while (known < highest) {
      int middle = (known + highest + 1) / 2;
      StoredStep step = records.step(StepNames.of(name, middle));
      if (step != null && isEvent(step)) {
        known = middle;
        last = step;
      } else {
        highest = middle - 1;
      }
    }
    return last;
  }

  /// Returns whether an event repeats one that is stored. Without an ID, it repeats any.
  public boolean has(@Nullable String id) {
    if (id != null) {
      return records.get(ID, key(id)) != null;
    }
    StoredStep last = last();
    return (last != null && isEvent(last) && last.isDone() && !last.isExpiredEvent())
        || records.range(ID, key(""), 1).keySet().stream().anyMatch(key -> key.startsWith(key("")));
  }

  public void putId(NoteStore.Writer store, String id, StoredStep event) {
    records.put(store, ID, key(id), Integer.toString(StepNames.use(event.name())));
  }

  /// Returns the value of the event with an ID or, without one, the first value. Returns null if
  /// there is none. This may read all uses, so the state machine must not call it.
  public @Nullable String value(@Nullable String id) {
    if (id != null) {
      String use = records.get(ID, key(id));
      return use == null ? null : records.value(StepNames.of(name, Integer.parseInt(use)));
    }
    for (int use = 1; ; use++) {
      StoredStep step = records.step(StepNames.of(name, use));
      if (step == null || !step.isExpiredEvent()) {
        return records.value(StepNames.of(name, use));
      }
    }
  }

  private String key(String id) {
    return name + '\0' + id;
  }

  private static boolean isEvent(StoredStep step) {
    return step.kind() == StoredStep.Kind.EVENT;
  }
}
