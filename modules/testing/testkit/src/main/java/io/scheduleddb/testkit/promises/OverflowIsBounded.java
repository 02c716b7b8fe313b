package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.NotificationCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Notifications exceed the quotas of a namespace by at most 16 overflow jobs. Each URL has at most
/// one that is unfinished, so a destination that is down can't take them all.
public final class OverflowIsBounded extends Promise {

  private static final int MAX_JOBS = 16;

  private final Map<NamespaceName, Set<JobId>> used = new HashMap<>();

  public OverflowIsBounded() {}

  /// Checks a command that `reader` has applied.
  public void observe(Command command, Reply reply, JobStore.Reader reader) {
    if (command instanceof NotificationCommand.SendNotifications send
        && send.overflow()
        && reply instanceof Reply.Done) {
      send.jobs().forEach(job -> added(job.spec().id(), reader));
    }
  }

  private void added(JobId id, JobStore.Reader reader) {
    Set<JobId> ids = used.computeIfAbsent(id.namespace(), _ -> new LinkedHashSet<>());
    ids.add(id);
    check(ids.size() <= MAX_JOBS, "too many overflow jobs", ids);
    List<String> urls =
        ids.stream()
            .flatMap(each -> Stream.ofNullable(reader.job(each)))
            .filter(job -> !job.status().isFinal())
            .map(job -> job.spec().target().url())
            .toList();
    check(Set.copyOf(urls).size() == urls.size(), "a URL has two overflow jobs", urls);
  }
}
