package io.scheduleddb.spring;

import io.scheduleddb.client.Job;
import io.scheduleddb.client.JobChange;
import io.scheduleddb.client.JsonObject;
import io.scheduleddb.client.NewJob;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.DigestUtils;

/**
 * The job of a {@link ScheduledJob} method, and the labels that identify it in the cluster.
 *
 * @param fields the job without those labels
 */
record Declaration(JsonObject fields) {
  /** The label with the application's queue. */
  static final String OWNER = "spring-application";

  /** The label with the {@link #version} of the application that stored the job. */
  static final String VERSION = "spring-version";

  private static final String DIGEST = "spring-declaration";

  /** The label with the short digests of the job's earlier declarations, newest first. */
  private static final String REPLACED = "spring-replaced";

  private static final int MAX_REPLACED = 8;
  private static final int SHORT_DIGEST_LENGTH = 8;

  /** Returns a name that is the same for all instances with these declarations. */
  static String version(Collection<Declaration> all) {
    return shortened(digestOf(all.stream().map(Declaration::digest).sorted().toList()));
  }

  /** Returns whether a job was stored from this declaration. An operator may have changed it. */
  boolean matches(Job stored) {
    return digest().equals(stored.labels().get(DIGEST));
  }

  /** Returns whether a job had this declaration before its current one. */
  boolean wasReplacedIn(Job stored) {
    return replaced(stored).anyMatch(shortened(digest())::equals);
  }

  /** Returns whether a job was declared with the same attributes, apart from its ID. */
  boolean differsOnlyInId(Job stored) {
    Map<String, @Nullable Object> renamed = new HashMap<>(fields.asMap());
    renamed.put("id", stored.id());
    renamed.put("handler", stored.id());
    return digestOf(renamed).equals(stored.labels().get(DIGEST));
  }

  /**
   * Returns the change that updates the DST rules and keeps an operator's other changes, if an
   * earlier release of the starter stored the job for the same attributes.
   */
  Optional<JobChange> upgrade(Job stored, String version) {
    JobChange change = new JobChange();
    Map<String, @Nullable Object> earlier = new HashMap<>(fields.asMap());
    if (earlier.putIfAbsent("dst_overlap", "twice") == null) {
      // Releases 1.2 to 1.5 ran a fixed hour twice.
      change.remove("dst_overlap");
    } else if (earlier.containsKey("dst_gap")) {
      // Release 1.1 set no DST rules.
      earlier.keySet().removeAll(CronSchedule.DST_FIELDS);
      if (stored.json().string("cron_expression").equals(fields.string("cron_expression"))) {
        CronSchedule.DST_FIELDS.forEach(
            name -> fields.string(name).ifPresent(rule -> change.set(name, rule)));
      }
    }
    return digestOf(earlier).equals(stored.labels().get(DIGEST))
        ? Optional.of(
            change.label(DIGEST, digest()).label(VERSION, version).label(REPLACED, history(stored)))
        : Optional.empty();
  }

  /** Returns the job with its labels. */
  NewJob job(ApplicationQueue owner, String version) {
    return NewJob.fromJson(fields)
        .label(OWNER, owner.name())
        .label(DIGEST, digest())
        .label(VERSION, version);
  }

  /** Returns the job with its labels, which record the declaration that it replaces. */
  NewJob replacing(Job stored, ApplicationQueue owner, String version) {
    return job(owner, version).label(REPLACED, history(stored));
  }

  /** Returns the short digests of a job's current and earlier declarations. */
  private static String history(Job stored) {
    return Stream.concat(Stream.ofNullable(stored.labels().get(DIGEST)), replaced(stored))
        .map(Declaration::shortened)
        .distinct()
        .limit(MAX_REPLACED)
        .collect(Collectors.joining("."));
  }

  private static Stream<String> replaced(Job stored) {
    String label = stored.labels().get(REPLACED);
    return label == null ? Stream.empty() : Arrays.stream(label.split("\\.", -1));
  }

  private static String shortened(String digest) {
    return digest.substring(0, Math.min(digest.length(), SHORT_DIGEST_LENGTH));
  }

  private String digest() {
    return digestOf(fields.asMap());
  }

  private static String digestOf(Object json) {
    return DigestUtils.md5DigestAsHex(sorted(json).toString().getBytes(StandardCharsets.UTF_8));
  }

  /** Sorts the fields of objects, because the order of a map can differ between JVMs. */
  private static Object sorted(Object json) {
    if (json instanceof Map<?, ?> fields) {
      Map<String, Object> sorted = new TreeMap<>();
      fields.forEach((name, value) -> sorted.put("" + name, value == null ? "" : sorted(value)));
      return sorted;
    }
    return json instanceof List<?> items
        ? items.stream().map(item -> item == null ? "" : sorted(item)).toList()
        : json;
  }
}
