package io.scheduleddb.web.job;

import static io.scheduleddb.web.json.Scalars.field;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.service.JobSimulation;
import io.scheduleddb.api.service.JobSimulation.Outage;
import io.scheduleddb.api.service.JobSimulation.Receiver;
import io.scheduleddb.web.http.LocalNames;
import io.scheduleddb.web.json.FieldErrors;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.ObjectReader;
import io.scheduleddb.web.json.ObjectReader.FieldReader;
import io.scheduleddb.web.json.Scalars;
import io.scheduleddb.web.resource.QueueFields;
import jakarta.json.stream.JsonParser.Event;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The parsed body of `POST /simulate`: a job as for `POST /jobs`, and a scenario.
public final class SimulationForm {
  private static final int MAX_OUTAGES = 100;

  /// The scenario fields.
  public static final Map<String, FieldReader<SimulationForm>> TABLE =
      Map.of(
          "from", field(Scalars::instant, (form, v) -> form.from = v),
          "to", field(Scalars::instant, (form, v) -> form.to = v),
          "outages", field(SimulationForm::outages, (form, v) -> form.outages = v),
          "receiver", field(ReceiverForm::read, (form, v) -> form.receiver = v),
          "queue_limits", field(QueueFields::readInside, (form, v) -> form.limits = v));

  private static final ObjectReader<SimulationForm> READER = reader();

  private final JobForm job = new JobForm();
  private @Nullable Instant from;
  private @Nullable Instant to;
  private List<Outage> outages = List.of();
  private Receiver receiver = new ReceiverForm().receiver();
  private @Nullable QueueFields limits;

  /// The job and the scenario to simulate.
  public record Asked(JobDraft draft, JobSimulation.Script script) {}

  /// @param now the default start of the simulation
  /// @param namespace the job's namespace
  public static Asked read(String json, Instant now, NamespaceName namespace) {
    SimulationForm form = new SimulationForm();
    FieldErrors errors = new FieldErrors();
    READER.readBody(json, form, errors);
    Instant from = form.from == null ? now.truncatedTo(ChronoUnit.MILLIS) : form.from;
    errors.require("to", form.to);
    Instant to = form.to == null ? from : form.to;
    if (form.to != null) {
      form.checkSpan(from, to, errors);
    }
    if (form.limits != null && form.job.values.get(JobSchema.QUEUE) == null) {
      errors.add("/queue_limits", "requires queue");
    }
    JobDraft draft = LocalNames.qualified(form.job.draft(json, null, errors), namespace);
    Queue limits = form.limits(draft.get(JobSchema.QUEUE));
    return new Asked(
        draft, new JobSimulation.Script(from, to, form.outages, form.receiver, limits));
  }

  private @Nullable Queue limits(@Nullable String queue) {
    return limits == null || queue == null
        ? null
        : limits.queue(queue).paused(Boolean.TRUE.equals(limits.paused), null);
  }

  private void checkSpan(Instant from, Instant to, FieldErrors errors) {
    Duration span = Duration.between(from, to);
    if (!span.isPositive() || span.compareTo(JobSimulation.MAX_SPAN) > 0) {
      errors.add(
          "/to", "must be after \"from\", by at most " + JobSimulation.MAX_SPAN.toDays() + " days");
    }
    Instant before = from;
    for (int i = 0; i < outages.size(); i++) {
      Outage outage = outages.get(i);
      boolean inOrder = !outage.from().isBefore(before) && outage.to().isAfter(outage.from());
      if (!inOrder || outage.to().isAfter(to)) {
        errors.add(
            "/outages/" + i,
            "must end after it starts, follow the previous outage,"
                + " and be between \"from\" and \"to\"");
      }
      before = outage.to();
    }
  }

  private static ObjectReader<SimulationForm> reader() {
    Map<String, FieldReader<SimulationForm>> all = new HashMap<>(TABLE);
    JobFields.TABLE.forEach(
        (name, reader) -> all.put(name, (in, form) -> reader.read(in, form.job)));
    return new ObjectReader<>(Map.copyOf(all), JobSchema.SHOWN);
  }

  private static List<Outage> outages(JsonInput in) {
    Scalars.expect(in, Event.START_ARRAY, "an array");
    List<Outage> outages = new ArrayList<>();
    while (in.next() != Event.END_ARRAY) {
      if (outages.size() == MAX_OUTAGES) {
        throw new InvalidFieldException("has more than " + MAX_OUTAGES + " elements");
      }
      outages.add(OutageForm.read(in));
    }
    return outages;
  }

  /// One element of `outages`.
  static final class OutageForm {
    private static final ObjectReader<OutageForm> READER =
        new ObjectReader<>(
            Map.of(
                "from", field(Scalars::instant, (form, v) -> form.from = v),
                "to", field(Scalars::instant, (form, v) -> form.to = v)),
            Set.of());

    private @Nullable Instant from;
    private @Nullable Instant to;

    private static Outage read(JsonInput in) {
      Scalars.expect(in, Event.START_OBJECT, "an array of objects");
      OutageForm form = new OutageForm();
      READER.readInside(in, form);
      if (form.from == null || form.to == null) {
        throw new InvalidFieldException("must be objects with \"from\" and \"to\"");
      }
      return new Outage(form.from, form.to);
    }
  }

  /// The `receiver` object.
  public static final class ReceiverForm {
    public static final Map<String, FieldReader<ReceiverForm>> TABLE =
        Map.of(
            "response_time",
            field(
                in -> Scalars.duration(in, Duration.ZERO, Duration.ofHours(1)),
                (form, v) -> form.responseTime = v),
            "status",
            field(in -> (int) Scalars.integer(in, 200, 599), (form, v) -> form.status = v),
            "failures",
            field(in -> (int) Scalars.integer(in, 0, 10_000), (form, v) -> form.failures = v));

    private static final ObjectReader<ReceiverForm> READER = new ObjectReader<>(TABLE, Set.of());

    private Duration responseTime = Duration.ofMillis(100);
    private int status = 200;
    private int failures;

    private static Receiver read(JsonInput in) {
      Scalars.expect(in, Event.START_OBJECT, "an object");
      ReceiverForm form = new ReceiverForm();
      READER.readInside(in, form);
      return form.receiver();
    }

    private Receiver receiver() {
      return new Receiver(responseTime, status, failures);
    }
  }
}
