package io.scheduleddb.web.job;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.step.StepLimits;
import io.scheduleddb.api.step.StepNames;
import io.scheduleddb.web.json.FieldErrors;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.ObjectReader;
import io.scheduleddb.web.json.Scalars;
import io.scheduleddb.web.resource.WaitForm;
import jakarta.json.stream.JsonParser.Event;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The parsed body of `POST /leases/{token}/children`.
public final class ChildrenForm {
  private static final ObjectReader<ChildrenForm> READER =
      new ObjectReader<>(
          Map.of(
              "name",
              (in, form) -> form.name = WaitForm.readName(in),
              "use",
              (in, form) -> form.use = WaitForm.readUse(in),
              "jobs",
              (in, form) -> form.children = readChildren(in)),
          Set.of());
  private static final ObjectReader<Child> CHILD = childReader();

  private @Nullable String name;
  private int use = 1;
  private @Nullable List<Child> children;

  private static final class Child {
    final JobForm job = new JobForm();
    @Nullable String key;
  }

  private ChildrenForm() {}

  private static ObjectReader<Child> childReader() {
    Map<String, ObjectReader.FieldReader<Child>> fields = new HashMap<>();
    JobFields.READER
        .fields()
        .forEach((name, reader) -> fields.put(name, (in, child) -> reader.read(in, child.job)));
    fields.put("key", (in, child) -> child.key = WaitForm.readName(in));
    return new ObjectReader<>(fields, JobFields.READER.readOnly());
  }

  public static ChildrenForm read(String body) {
    ChildrenForm form = new ChildrenForm();
    FieldErrors errors = new FieldErrors();
    READER.readBody(body, form, errors);
    errors.refuse();
    errors.require("name", form.name);
    errors.require("jobs", form.children);
    errors.refuse();
    return form;
  }

  private static List<Child> readChildren(JsonInput in) {
    return Scalars.list(
        in,
        StepLimits.MAX_CHILDREN_PER_REQUEST,
        element -> {
          Scalars.expect(element, Event.START_OBJECT, "an object");
          Child child = new Child();
          CHILD.readInside(element, child);
          return child;
        });
  }

  public String name() {
    return StepNames.of(Objects.requireNonNull(name), use);
  }

  /// Returns the jobs by key. An error names the position of its job.
  ///
  /// @param admit qualifies and checks a job
  public SequencedMap<String, JobDraft> drafts(UnaryOperator<JobDraft> admit) {
    SequencedMap<String, JobDraft> drafts = new LinkedHashMap<>();
    for (Child child : Objects.requireNonNull(children)) {
      FieldErrors errors = new FieldErrors();
      errors.require("key", child.key);
      if (drafts.containsKey(child.key)) {
        errors.add("/key", "\"" + child.key + "\" appears twice; each child needs its own key");
      }
      try {
        JobDraft draft = admit.apply(child.job.childDraft(errors));
        drafts.put(Objects.requireNonNull(child.key), draft);
      } catch (ProblemException refusal) {
        throw new ProblemException(refusal.problem().of(drafts.size()));
      }
    }
    return drafts;
  }
}
