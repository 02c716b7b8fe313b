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

  /** Returns whether release 1.1, which set no DST rules, stored a job for the same attributes. */
  boolean lacksOnlyDstRules(Job stored) {
    Map<String, @Nullable Object> without = new HashMap<>(fields.asMap());
    return without.keySet().removeAll(CronSchedule.DST_FIELDS)
        && digestOf(without).equals(stored.labels().get(DIGEST));
  }

  /** Returns the change that adds the DST rules, and keeps an operator's other changes. */
  JobChange dstRules(Job stored, String version) {
    JobChange change = new JobChange().label(DIGEST, digest()).label(VERSION, version);
    if (stored.json().string("cron_expression").equals(fields.string("cron_expression"))) {
      CronSchedule.DST_FIELDS.forEach(
          name -> fields.string(name).ifPresent(rule -> change.set(name, rule)));
    }
    return change;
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
    String earlier =
        Stream.concat(Stream.ofNullable(stored.labels().get(DIGEST)), replaced(stored))
            .map(Declaration::shortened)
            .distinct()
            .limit(MAX_REPLACED)
            .collect(Collectors.joining("."));
    return job(owner, version).label(REPLACED, earlier);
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
