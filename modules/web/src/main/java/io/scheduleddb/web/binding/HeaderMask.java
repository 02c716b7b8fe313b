package io.scheduleddb.web.binding;

import io.scheduleddb.api.delivery.NoticeMask;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Target;

/// Masks credentials in job headers and notification rules for callers that lack the scope `read`
/// or `write`. Stored secrets need no masking, because headers contain only references to them.
final class HeaderMask {
  private HeaderMask() {}

  static Job masked(Job job) {
    JobSpec spec = NoticeMask.of(job.spec());
    Target target = spec.target();
    if (target.headers().stream().noneMatch(Target.Header::isConfidential)) {
      return job.withSpec(spec);
    }
    Target shown =
        new Target(
            target.url(),
            target.method(),
            target.headers().stream().map(HeaderMask::masked).toList(),
            target.payload(),
            target.body(),
            target.timeout(),
            target.proof());
    return job.withSpec(spec.with(shown));
  }

  private static Target.Header masked(Target.Header header) {
    return header.isConfidential() ? new Target.Header(header.name(), Target.Header.MASK) : header;
  }
}
