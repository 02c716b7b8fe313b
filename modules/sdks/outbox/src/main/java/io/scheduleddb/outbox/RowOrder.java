package io.scheduleddb.outbox;

import io.scheduleddb.client.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Divides the rows of one pass into rounds, whose rows can be sent concurrently.
 *
 * <p>A row <em>claims</em> what it affects, such as its job and its concurrency key, and waits for
 * the earlier rows that claim something it relies on. A row that the pass leaves in the table, for
 * example because it is locked or refused, keeps its claims for the rest of the pass. Each sender
 * reads all earlier rows, so senders need no other coordination.
 */
final class RowOrder {
  /** Claimed by cancellations and replacements, whose rows don't say which key they free. */
  private static final String FREED_UNIQUE_KEYS = "freed";

  private static final String KEY = "key ";

  private static final int MAX_BLOCKED_CLAIMS = 50_000;

  /** Keys that are equal up to this length only wait for each other unnecessarily. */
  private static final int MAX_CLAIM_LENGTH = 1_000;

  /** The claims of the rows that were left, each with the ID of the first such row. */
  private final Map<String, Long> blocked = new HashMap<>();

  /** The ID of the first row whose claims didn't fit into {@link #blocked}. */
  private long overflowId = Long.MAX_VALUE;

  private List<Turn> waiting = new ArrayList<>();

  /**
   * A row with what it claims and what it waits for. Both lists begin with its job.
   *
   * @param isOvertaking whether it ignores its concurrency key, and so must not create a job
   */
  record Turn(OutboxRow row, List<String> claims, List<String> awaited, boolean isOvertaking) {
    List<String> keys() {
      return claims.stream().filter(claim -> claim.startsWith(KEY)).toList();
    }

    Turn overtaking() {
      List<String> others = awaited.stream().filter(claim -> !claim.startsWith(KEY)).toList();
      return new Turn(row, claims, others, true);
    }
  }

  /** Adds a row, which must have a higher ID than those before it. */
  void add(OutboxRow row) {
    List<String> job = List.of(jobClaim(row.jobId()));
    Turn turn = new Turn(row, new ArrayList<>(job), new ArrayList<>(job), false);
    try {
      if (row.operation() == Operation.CANCEL || row.operation() == Operation.REPLACE) {
        turn.claims().add(FREED_UNIQUE_KEYS);
      }
      if (!row.cancels()) {
        addFields(turn, row.job());
        row.replacement().ifPresent(last -> addFields(turn, last));
      }
    } catch (RuntimeException rejectedInItsTurn) {
      // An unreadable row affects no other job.
    }
    waiting.add(turn);
  }

  private static void addFields(Turn turn, JsonObject job) {
    if (job.value("concurrency_key") != null) {
      claim(turn, KEY + job.value("queue") + "/" + job.value("concurrency_key"));
    }
    if (job.value("unique_key") != null) {
      claim(turn, "unique " + job.value("unique_key"));
      turn.awaited().add(FREED_UNIQUE_KEYS);
    }
    if (job.value("after") instanceof List<?> predecessors) {
      predecessors.forEach(id -> turn.awaited().add(jobClaim(String.valueOf(id))));
    }
  }

  private static void claim(Turn turn, String text) {
    String claim = text.substring(0, Math.min(text.length(), MAX_CLAIM_LENGTH));
    turn.claims().add(claim);
    turn.awaited().add(claim);
  }

  private static String jobClaim(String jobId) {
    return "job " + jobId;
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /**
   * Removes and returns the rows that can be sent now. The caller must {@link #leave} those that it
   * doesn't settle.
   *
   * @param isSkipped selects rows that this pass must leave
   * @param mayOvertake selects rows that needn't wait for their concurrency key
   * @param maxRows the largest size of the round, without cancellations
   */
  List<Turn> nextRound(
      Predicate<OutboxRow> isSkipped, Predicate<OutboxRow> mayOvertake, int maxRows) {
    List<Turn> round = new ArrayList<>();
    List<Turn> later = new ArrayList<>();
    Set<String> claimed = new HashSet<>();
    int rows = 0;
    for (Turn each : waiting) {
      Turn turn = !each.isOvertaking() && mayOvertake.test(each.row()) ? each.overtaking() : each;
      if (isBlocked(turn) || isSkipped.test(turn.row())) {
        leave(turn);
        continue;
      }
      boolean isNext = turn.awaited().stream().noneMatch(claimed::contains);
      (isNext && (turn.row().cancels() || rows++ < maxRows) ? round : later).add(turn);
      claimed.addAll(turn.claims());
    }
    waiting = later;
    return round;
  }

  /**
   * Returns, for some rows of the last round, the consecutive rows of their concurrency key that
   * wait for nothing else. They keep their turns unless the caller {@linkplain #remove removes}
   * them.
   *
   * @param mayFollow tests a head and a later row
   */
  List<List<OutboxRow>> runs(
      List<Turn> heads, BiPredicate<OutboxRow, OutboxRow> mayFollow, int maxRows) {
    Map<String, OutboxRow> openHeads = new HashMap<>();
    heads.forEach(head -> head.keys().forEach(key -> openHeads.put(key, head.row())));
    Map<String, List<OutboxRow>> runs = new HashMap<>();
    for (Turn turn : waiting) {
      for (String key : turn.keys()) {
        OutboxRow head = openHeads.get(key);
        if (head != null
            && turn.awaited().equals(List.of(jobClaim(turn.row().jobId()), key))
            && !isBlocked(turn)
            && runs.getOrDefault(key, List.of()).size() < maxRows
            && mayFollow.test(head, turn.row())) {
          runs.computeIfAbsent(key, _ -> new ArrayList<>()).add(turn.row());
        } else {
          openHeads.remove(key);
        }
      }
    }
    return List.copyOf(runs.values());
  }

  /** Removes rows that were settled before their turn. */
  void remove(List<OutboxRow> rows) {
    Set<Long> ids = rows.stream().map(OutboxRow::id).collect(Collectors.toSet());
    waiting.removeIf(turn -> ids.contains(turn.row().id()));
  }

  /** After an overflow, only the table itself can tell that a row is the first of its job. */
  private boolean isBlocked(Turn turn) {
    long id = turn.row().id();
    return (id > overflowId && turn.awaited().size() > 1)
        || turn.awaited().stream().anyMatch(claim -> blocked.getOrDefault(claim, id) < id);
  }

  /** Holds back the later rows that wait for this one. */
  void leave(Turn turn) {
    if (blocked.size() < MAX_BLOCKED_CLAIMS) {
      turn.claims().forEach(claim -> blocked.merge(claim, turn.row().id(), Math::min));
    } else {
      overflowId = Math.min(overflowId, turn.row().id());
    }
  }
}
