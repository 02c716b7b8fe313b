package io.scheduleddb.spring;

import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.PayloadCodec;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What this version of the application declares.
 *
 * @param enabled the declarations by job ID
 * @param disabled the job IDs of the methods whose schedule is disabled
 */
record DeclaredJobs(Map<String, Declaration> enabled, Set<String> disabled, String version) {
  static final DeclaredJobs NONE = of(Map.of(), Set.of(), PayloadCodec.plain());

  static DeclaredJobs of(Map<String, NewJob> jobs, Set<String> disabled, PayloadCodec codec) {
    Map<String, Declaration> enabled = new TreeMap<>();
    jobs.forEach((id, job) -> enabled.put(id, new Declaration(job.toJson(codec))));
    return new DeclaredJobs(enabled, disabled, Declaration.version(enabled.values()));
  }
}
