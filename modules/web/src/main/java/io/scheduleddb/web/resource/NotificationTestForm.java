package io.scheduleddb.web.resource;

import static io.scheduleddb.web.json.Scalars.field;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.NotificationDestination;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.service.NotificationService.Subject;
import io.scheduleddb.api.service.NotificationService.TestEvent;
import io.scheduleddb.web.json.FieldErrors;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.ObjectReader;
import io.scheduleddb.web.json.ObjectReader.FieldReader;
import io.scheduleddb.web.json.Scalars;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The parsed body of `POST /notifications/test`.
public final class NotificationTestForm {
  public static final Map<String, FieldReader<NotificationTestForm>> TABLE = table();

  private final NotificationDestinationFields destination = new NotificationDestinationFields();
  private @Nullable String job;
  private @Nullable String queue;
  private TestEvent event = TestEvent.FAILED;

  private NotificationTestForm() {}

  private static Map<String, FieldReader<NotificationTestForm>> table() {
    Map<String, TestEvent> events = new LinkedHashMap<>();
    for (TestEvent event : TestEvent.values()) {
      events.put(Scalars.word(event), event);
    }
    Map<String, FieldReader<NotificationTestForm>> table =
        NotificationDestinationFields.table(form -> form.destination);
    table.put("job", field(Scalars::jobName, (f, v) -> f.job = v));
    table.put("queue", field(Scalars::name, (f, v) -> f.queue = v));
    table.put("event", field(in -> Scalars.choice(in, events), (f, v) -> f.event = v));
    return Map.copyOf(table);
  }

  /// Parses the body, which may be empty.
  public static NotificationTestForm read(String json) {
    NotificationTestForm form = new NotificationTestForm();
    if (!json.isEmpty()) {
      FieldErrors errors = new FieldErrors();
      new ObjectReader<>(TABLE, Set.of()).readBody(json, form, errors);
      errors.refuse();
    }
    return form;
  }

  public TestEvent event() {
    return event;
  }

  /// Returns what to test, with names qualified by `namespace`.
  ///
  /// @throws ProblemException if the fields contradict each other
  public Subject subject(NamespaceName namespace) {
    NotificationDestination given = given();
    if (Stream.of(job, queue, given).filter(Objects::nonNull).count() > 1) {
      throw new ProblemException(Problem.field("", "must have at most one of job, queue and url"));
    }
    if (job != null) {
      return new Subject.OfJob(new JobId(namespace.qualify(job)));
    }
    if (queue != null) {
      return new Subject.OfQueue(namespace.qualify(queue));
    }
    return given == null ? new Subject.Inherited() : new Subject.Given(given);
  }

  private @Nullable NotificationDestination given() {
    try {
      NotificationDestination given = destination.destination(event != TestEvent.COMPLETED);
      if (given != null && given.url().equals(NotificationRule.NOBODY)) {
        throw new InvalidFieldException("/url", "must be an http or https URL, not none");
      }
      return given;
    } catch (InvalidFieldException bad) {
      Problem.FieldError error = bad.inside().getFirst();
      throw new ProblemException(Problem.field(error.pointer(), error.detail()));
    }
  }
}
