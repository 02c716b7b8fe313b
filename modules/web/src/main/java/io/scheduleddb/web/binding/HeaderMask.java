package io.scheduleddb.web.binding;

import io.scheduleddb.api.delivery.NotificationMask;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Target;
import java.util.List;

/// Masks credentials in job headers and notification rules for callers that lack the scope `read`
/// or `write`. Stored secrets need no masking, because headers contain only references to them.
final class HeaderMask {
  private HeaderMask() {}

  static Job masked(Job job) {
    JobSpec spec = NotificationMask.of(job.spec());
    if (spec.target() instanceof Target.Http http
        && http.headers().stream().anyMatch(Target.Header::isConfidential)) {
      List<Target.Header> shown = http.headers().stream().map(HeaderMask::masked).toList();
      return job.withSpec(
          spec.copy(it -> it.target = http.with(http.url(), shown, http.payload())));
    }
    return job.withSpec(spec);
  }

  private static Target.Header masked(Target.Header header) {
    return header.isConfidential() ? new Target.Header(header.name(), Target.Header.MASK) : header;
  }
}
