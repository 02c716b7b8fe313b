package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.api.store.JobStore;
import java.util.HashMap;
import java.util.Map;

/// Shortens the output of a request's reports while the disk or their namespace is full. A report
/// is never refused for lack of space, so nothing else would bound what failing jobs store.
final class OutputLimiter {
  private final JobStore.Reader reader;
  private final Capacity capacity;
  private final Map<NamespaceName, Long> roomBytes = new HashMap<>();

  OutputLimiter(JobStore.Reader reader, Capacity capacity) {
    this.reader = reader;
    this.capacity = capacity;
  }

  AttemptOutput fit(long job, AttemptOutput output) {
    int bytes = output.size();
    return bytes <= AttemptOutput.SHORT_TEXT_BYTES
            || (capacity.shortage() == null && take(job, bytes))
        ? output
        : output.shortened();
  }

  private boolean take(long number, int bytes) {
    Job job = reader.job(number);
    if (job == null) {
      return true;
    }
    long room = roomBytes.computeIfAbsent(job.id().namespace(), this::room);
    roomBytes.put(job.id().namespace(), room < bytes ? room : room - bytes);
    return room >= bytes;
  }

  private long room(NamespaceName name) {
    Namespace namespace = reader.namespaces().namespace(name);
    return namespace == null || namespace.quota().maxBytes() == 0
        ? Long.MAX_VALUE
        : namespace.quota().maxBytes() - reader.namespaces().usage(name).total();
  }
}
