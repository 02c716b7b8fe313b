package io.scheduleddb.web.observe;

import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.service.NamespaceService;
import io.scheduleddb.api.service.NamespaceService.Details;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/// The job counts and sizes of the largest namespaces. They are reported only if a namespace other
/// than `default` exists, or if `default` has a byte quota.
final class NamespaceGauges {
  /// Bounds the number of time series; each reported namespace adds a few per node.
  private static final int MAX_REPORTED = 100;

  private static final int MAX_EXAMINED = 1_000;

  private final DynamicGauges jobs;
  private final DynamicGauges limits;
  private final DynamicGauges bytes;
  private final DynamicGauges byteLimits;

  NamespaceGauges(MeterFactory meterFactory) {
    jobs = of(meterFactory, "scheduled_db_namespace_jobs", "Jobs in a namespace");
    limits = of(meterFactory, "scheduled_db_namespace_jobs_limit", "The max_jobs of a namespace");
    bytes = of(meterFactory, "scheduled_db_namespace_bytes", "Bytes that a namespace stores");
    byteLimits =
        of(meterFactory, "scheduled_db_namespace_bytes_limit", "The max_bytes of a namespace");
  }

  /// The label isn't `namespace`, because Prometheus uses that for the Kubernetes namespace.
  private static DynamicGauges of(MeterFactory meterFactory, String name, String description) {
    return new DynamicGauges(meterFactory, name, description, "job_namespace");
  }

  void show(NamespaceService namespaces) {
    List<Details> all = namespaces.namespaces("", MAX_EXAMINED, Consistency.LOCAL).items();
    boolean many = namespaces.areMany();
    List<Details> byJobs = many ? largest(all, Details::jobs) : List.of();
    show(jobs, byJobs, Details::jobs);
    showLimits(limits, byJobs, Quota::maxJobs);
    boolean limited = all.stream().anyMatch(each -> each.namespace().quota().maxBytes() > 0);
    List<Details> byBytes =
        many || limited ? largest(all, each -> each.usage().total()) : List.of();
    show(bytes, byBytes, each -> each.usage().total());
    showLimits(byteLimits, byBytes, Quota::maxBytes);
  }

  private static List<Details> largest(List<Details> all, ToLongFunction<Details> size) {
    return all.stream()
        .sorted(Comparator.comparingLong(size).reversed())
        .limit(MAX_REPORTED)
        .toList();
  }

  private static void showLimits(
      DynamicGauges gauges, List<Details> namespaces, ToLongFunction<Quota> limit) {
    show(
        gauges,
        namespaces.stream()
            .filter(each -> limit.applyAsLong(each.namespace().quota()) > 0)
            .toList(),
        each -> limit.applyAsLong(each.namespace().quota()));
  }

  private static void show(
      DynamicGauges gauges, List<Details> namespaces, ToDoubleFunction<Details> value) {
    gauges.show(
        namespaces.stream()
            .collect(
                Collectors.toMap(each -> each.namespace().name().value(), value::applyAsDouble)));
  }
}
