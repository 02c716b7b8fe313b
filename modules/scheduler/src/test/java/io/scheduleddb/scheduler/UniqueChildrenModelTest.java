package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.scheduler.step.ChildList;
import io.scheduleddb.scheduler.step.StepRecords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares random histories of children and plain jobs that share unique keys with a model. After
/// each request, exactly the expected jobs start, and each parent has the expected outcomes.
///
/// `-Dunique.seeds=1000-2000` runs other seeds.
@Tag("extended")
class UniqueChildrenModelTest {
  private static final String SEEDS = System.getProperty("unique.seeds", "1-6");
  private static final int REQUESTS = 40;
  private static final Duration LONG = Duration.ofHours(1);

  /// What the model knows about a job.
  private static final class Work {
    final JobId id;
    final String key;
    final boolean hasWindow;
    final @Nullable GrantedLease parent;
    final String name;
    @Nullable Work follows;
    @Nullable GrantedLease lease;
    @Nullable Outcome outcome;
    @Nullable String result;
    boolean isDeleted;

    Work(JobId id, String key, boolean hasWindow, @Nullable GrantedLease parent, String name) {
      this.id = id;
      this.key = key;
      this.hasWindow = hasWindow;
      this.parent = parent;
      this.name = name;
    }
  }

  @TempDir private Path directory;

  @Test
  void everyChildRunsOrGetsTheOutcomeOfItsHolder() throws IOException {
    String[] range = SEEDS.split("-", 2);
    for (long seed = Long.parseLong(range[0]); seed <= Long.parseLong(range[1]); seed++) {
      Path store = Files.createDirectory(directory.resolve("seed-" + seed));
      try (Simulation simulation = new Simulation(store, seed)) {
        new History(simulation, seed).run();
      }
    }
  }

  private static final class History {
    private final Simulation simulation;
    private final ParentFixture fixture;
    private final Random random;
    private final List<String> trace = new ArrayList<>();
    private final List<GrantedLease> parents = new ArrayList<>();
    private final List<Work> all = new ArrayList<>();
    private final Map<String, Work> lastHolders = new HashMap<>();

    History(Simulation simulation, long seed) {
      this.simulation = simulation;
      this.fixture = new ParentFixture(simulation);
      this.random = new Random(seed);
      trace.add("seed " + seed);
    }

    void run() {
      for (int i = 0; i < REQUESTS; i++) {
        while (parents.size() < 2) {
          fixture.create("p" + i + "-" + parents.size(), job());
          parents.add(fixture.take());
        }
        List<Work> existing = all.stream().filter(work -> !work.isDeleted).toList();
        int choice = random.nextInt(20);
        if (choice < 6 || existing.isEmpty()) {
          create("j" + i, choice < 2 ? null : parents.get(random.nextInt(2)));
        } else if (choice == 6) {
          cancelParent(parents.remove(random.nextInt(2)));
        } else {
          Work recent = existing.reversed().get(random.nextInt(Math.min(6, existing.size())));
          change(recent, random.nextInt(10));
        }
        check();
      }
    }

    private static JobValues job() {
      return ParentFixture.job(null).set(JobSchema.HEARTBEAT_TIMEOUT, LONG);
    }

    private @Nullable Work holder(String key) {
      Work last = lastHolders.get(key);
      return last != null && !last.isDeleted && (last.outcome == null || last.hasWindow)
          ? last
          : null;
    }

    private void create(String name, @Nullable GrantedLease parent) {
      String key = "k" + random.nextInt(2);
      boolean hasWindow = random.nextInt(5) == 0;
      trace.add(
          "create %s %s %b of %s"
              .formatted(name, key, hasWindow, parent == null ? "-" : parent.job()));
      JobValues values =
          job().set(JobSchema.UNIQUE_KEY, key).set(JobSchema.UNIQUE_FOR, hasWindow ? LONG : null);
      if (parent != null) {
        JobId id = fixture.createChild(parent, "g", name, values);
        all.add(new Work(id, key, hasWindow, parent, name));
        open(all.getLast(), holder(key));
        return;
      }
      fixture.create(name, values);
      if (holder(key) == null) {
        all.add(new Work(new JobId(name), key, hasWindow, null, name));
        open(all.getLast(), null);
      }
    }

    private void open(Work work, @Nullable Work holder) {
      work.follows = holder;
      work.outcome = holder == null ? null : holder.outcome;
      work.result = holder == null ? null : holder.result;
      if (holder == null) {
        lastHolders.put(work.key, work);
      }
    }

    private void end(Work work, Outcome outcome, @Nullable String result) {
      work.outcome = outcome;
      work.result = result;
      work.lease = null;
      all.stream()
          .filter(other -> work.equals(other.follows) && other.outcome == null)
          .forEach(follower -> end(follower, outcome, result));
    }

    private void change(Work work, int choice) {
      trace.add("change %s %d".formatted(work.name, choice));
      if (choice == 0) {
        simulation.apply(new JobCommand.DeleteJob(work.id));
        work.isDeleted = true;
        if (work.outcome == null) {
          end(work, Outcome.CANCELLED, null);
        }
      } else if (work.outcome == Outcome.FAILED) {
        redeliver(work);
      } else if (work.outcome == null && choice == 1) {
        simulation.ask(jobs -> jobs.cancel(work.id, null, Precondition.none()));
        stop(work);
      } else if (work.lease != null && choice < 6) {
        fail(work.lease);
        end(work, Outcome.FAILED, null);
      } else if (work.lease != null) {
        String result = Integer.toString(trace.size());
        fixture.workers().report(work.lease, new LeaseReport.Complete(result));
        end(work, Outcome.COMPLETED, result);
      }
    }

    private void redeliver(Work work) {
      Work holder = holder(work.key);
      Work former = work.follows;
      while (former != null && !former.isDeleted && former.follows != null) {
        former = former.follows;
      }
      if (former != null && !former.isDeleted && former.outcome == Outcome.COMPLETED) {
        holder = former;
      }
      Instant due = simulation.history(work.id.value()).getFirst().due();
      RedeliveryOptions options = RedeliveryOptions.because(null);
      simulation.apply(new ManualRunCommand.RedeliverExecution(work.id, due, options, null));
      if (holder == null || holder.equals(work)) {
        open(work, null);
      } else if (work.parent != null) {
        open(work, holder);
      }
    }

    private void cancelParent(GrantedLease parent) {
      trace.add("cancel " + parent.job());
      simulation.ask(jobs -> jobs.cancel(parent.job(), null, Precondition.none()));
      fail(parent);
      List<Work> children =
          all.stream().filter(work -> parent.equals(work.parent) && work.outcome == null).toList();
      children.forEach(child -> child.outcome = Outcome.CANCELLED);
      for (Work child : children) {
        // The children of other parents take the key, unless a window keeps it.
        all.stream()
            .filter(other -> child.equals(other.follows) && other.outcome == null)
            .forEach(follower -> open(follower, holder(child.key)));
        stop(child);
      }
    }

    /// Ends a job that has been cancelled.
    private void stop(Work work) {
      if (work.lease != null) {
        fail(work.lease);
      }
      end(work, Outcome.CANCELLED, null);
    }

    private void fail(GrantedLease lease) {
      fixture.workers().report(lease, new LeaseReport.Fail("failed", true, null, null, null));
    }

    private void check() {
      Map<JobId, GrantedLease> leases = new HashMap<>();
      fixture.poll().forEach(lease -> leases.put(lease.job(), lease));
      List<Work> starting =
          all.stream()
              .filter(work -> work.outcome == null && work.follows == null && work.lease == null)
              .toList();
      assertEquals(
          starting.stream().map(work -> work.id).collect(Collectors.toSet()),
          leases.keySet(),
          trace::toString);
      starting.forEach(work -> work.lease = leases.get(work.id));
      for (Work work : all) {
        if (work.parent != null) {
          assertEquals(
              work.outcome + " " + work.result,
              seenBy(work.parent, work.name),
              () -> work.name + trace);
        }
      }
    }

    private String seenBy(GrantedLease parent, String key) {
      long job = simulation.job(parent.job().value()).number();
      StepRecords records =
          Objects.requireNonNull(
              StepRecords.of(simulation.store().reader().notes(), job, parent.due()));
      ChildList children = records.children(Objects.requireNonNull(records.step("g")));
      return Objects.requireNonNull(children.child(key)).outcome() + " " + children.result(key);
    }
  }
}
