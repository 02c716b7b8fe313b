package io.scheduleddb.storage.table;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.ExecutionState;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.store.Front;
import io.scheduleddb.api.store.QueueStore;
import io.scheduleddb.api.store.TurnStore;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SqlStatement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The tickets that record each execution's position in its queue.
public final class QueueTicketTable implements QueueStore.Writer {
  private static final String IN_QUEUE =
      ExecutionRows.SELECT
          + "INDEXED BY ticket_by_stage WHERE queue = ? AND stage = ? ORDER BY level, rank, job, due LIMIT ?";
  private static final String WITH_KEY =
      ExecutionRows.SELECT
          + "INDEXED BY ticket_by_key WHERE"
          + " queue = ? AND key = ? AND stage = ? ORDER BY level, since, job, due LIMIT ?";

  private static final String FIRST_WAITER =
      ExecutionRows.SELECT
          + "INDEXED BY ticket_by_key WHERE queue = ? AND key = ? AND stage = 1 AND level >= ?"
          + " ORDER BY level, since, job, due LIMIT 1";

  private static final String AFTER =
      ExecutionRows.SELECT
          + "INDEXED BY ticket_by_stage WHERE queue = ? AND stage = ?"
          + " AND (level, rank, job, due) > (?, ?, ?, ?) ORDER BY level, rank, job, due LIMIT ?";
  private static final String LAST_WITH_KEY =
      ExecutionRows.SELECT
          + "INDEXED BY ticket_by_key WHERE queue = ? AND key = ? AND stage = ?"
          + " ORDER BY level DESC, since DESC, job DESC, due DESC LIMIT 1";

  /// The stage must be a literal, or SQLite won't use the partial index.
  private static final String READY =
      ExecutionRows.SELECT
          + "INDEXED BY ticket_ready WHERE stage = 5 AND queue = ? AND handler = ?"
          + " AND (level, rank, job, due) <= (?, ?, ?, ?) ORDER BY level, rank, job, due LIMIT ?";

  private static final String NEXT_READY_HANDLER =
      "SELECT handler FROM slot_entry INDEXED BY ticket_ready WHERE stage = 5 AND queue = ?"
          + " AND handler >= ? ORDER BY handler LIMIT 1";
  private static final String BY_HANDLER =
      ExecutionRows.SELECT
          + "INDEXED BY ticket_by_handler WHERE stage IN (1, 7) AND key >= char(1)"
          + " AND queue = ? AND key = ? AND handler ";
  private static final String FIRST_CALL =
      BY_HANDLER + "IS NULL ORDER BY level, since, job, due LIMIT 1";
  private static final String NEXT_HANDLER =
      BY_HANDLER + "> ? ORDER BY handler, level, since, job, due LIMIT 1";
  private static final String DEADLINES =
      ExecutionRows.SELECT
          + "WHERE deadline <= ? AND "
          + FrontQuery.without("job")
          + " ORDER BY deadline, job, due LIMIT ?";

  private static final String COUNT_IN_QUEUE =
      "SELECT count(*) FROM (SELECT 1 FROM slot_entry WHERE queue = ? AND stage = ? LIMIT ?)";
  private static final String COUNT_SLEEPING =
      "SELECT count(*) FROM (SELECT at FROM slot_entry INDEXED BY ticket_by_stage"
          + " WHERE queue = ? AND stage = ? LIMIT ?) WHERE at = ?";
  private static final String ROWS_WITH_KEY =
      "SELECT 1 FROM slot_entry INDEXED BY ticket_by_key WHERE queue = ?1 AND key = ?2 AND stage = ";
  private static final Map<List<Stage>, String> COUNTS_WITH_KEY = new ConcurrentHashMap<>();
  private static final String NEXT_KEY =
      "SELECT min(key) FROM slot_entry WHERE queue = ? AND key > ?";
  private static final String NEXT_QUEUE =
      "SELECT min(queue) FROM slot_entry WHERE stage = ? AND queue > ?";
  private static final String NEXT_LEVEL =
      "SELECT min(level) FROM slot_entry WHERE queue = ? AND stage = ? AND level > ?";
  private static final String OLDEST =
      """
      SELECT min(asked) FROM
      (SELECT asked FROM slot_entry WHERE queue = ? AND stage = ? AND level = ? ORDER BY rank LIMIT ?)\
      """;

  private final Session session;
  private final ExecutionRows rows;

  /// Creates a table that only reads.
  public QueueTicketTable(Session session) {
    this(session, new ExecutionRows(session));
  }

  public QueueTicketTable(Session session, ExecutionRows rows) {
    this.session = session;
    this.rows = rows;
  }

  @Override
  public QueueStore.Settings settings() {
    return new QueueTable(session);
  }

  @Override
  public TurnStore turns() {
    return new TurnTable(session);
  }

  @Override
  public @Nullable QueueTicket ticket(long job, Instant due) {
    return rows.get(job, due).ticket();
  }

  @Override
  public void put(QueueTicket ticket) {
    rows.change(ticket.job(), ticket.due(), row -> row.withTicket(ticket));
  }

  @Override
  public void remove(QueueTicket ticket) {
    rows.change(ticket.job(), ticket.due(), ExecutionRow::withoutTicket);
  }

  private List<QueueTicket> all(SqlStatement query) {
    return rows.all(query, ExecutionRow::ticket);
  }

  @Override
  public List<QueueTicket> first(String queue, Stage stage, int limit) {
    return all(session.sql(IN_QUEUE).text(queue).number(EnumCodes.STAGE.of(stage)).number(limit));
  }

  @Override
  public List<QueueTicket> first(String queue, String key, Stage stage, int limit) {
    return all(
        session
            .sql(WITH_KEY)
            .text(queue)
            .text(key)
            .number(EnumCodes.STAGE.of(stage))
            .number(limit));
  }

  /// Returns the first ticket that waits for a key, and not for a loan of it, or null.
  public @Nullable QueueTicket firstWaiter(String queue, String key) {
    List<QueueTicket> first =
        all(session.sql(FIRST_WAITER).text(queue).text(key).number(QueueTicket.MIN_PRIORITY_LEVEL));
    return first.isEmpty() ? null : first.getFirst();
  }

  @Override
  public List<QueueTicket> after(String queue, TurnStore.Position position, int limit) {
    return all(TurnTable.bind(session.sql(AFTER).text(queue), position).number(limit));
  }

  @Override
  public @Nullable QueueTicket last(String queue, String key, Stage stage) {
    List<QueueTicket> last =
        all(session.sql(LAST_WITH_KEY).text(queue).text(key).number(EnumCodes.STAGE.of(stage)));
    return last.isEmpty() ? null : last.getFirst();
  }

  @Override
  public List<QueueTicket> firstOfEachHandler(String queue, String key, int limit) {
    List<QueueTicket> found = new ArrayList<>(all(session.sql(FIRST_CALL).text(queue).text(key)));
    String from = "";
    while (found.size() < limit
        && found.addAll(all(session.sql(NEXT_HANDLER).text(queue).text(key).text(from)))) {
      from = found.getLast().handler();
    }
    return found;
  }

  /// Returns up to `limit` of the handlers that have a ready ticket. One lookup skips all handlers
  /// up to the next such one, so a worker's idle handlers cost nothing.
  public static List<String> withReady(
      Session session, String queue, List<String> handlers, int limit) {
    NavigableSet<String> offered = new TreeSet<>(handlers);
    List<String> found = new ArrayList<>();
    for (String from = offered.ceiling(""); from != null && found.size() < limit; ) {
      String next = session.sql(NEXT_READY_HANDLER).text(queue).text(from).first(Row::text);
      if (next != null && offered.contains(next)) {
        found.add(next);
      }
      from = next == null ? null : offered.higher(next);
    }
    return found;
  }

  /// Merges the handlers' tickets. Once `limit` are found, only tickets ahead of the last are read.
  List<QueueTicket> ready(String queue, List<String> handlers, int limit) {
    List<QueueTicket> found = new ArrayList<>();
    for (String handler :
        handlers.size() > 2 ? withReady(session, queue, handlers, handlers.size()) : handlers) {
      SqlStatement query = session.sql(READY).text(queue).text(handler);
      if (found.size() < limit) {
        query.number(Long.MAX_VALUE).number(0).number(0).number(0);
      } else {
        query
            .number(found.getLast().level())
            .number(found.getLast().rank())
            .number(found.getLast().job())
            .instant(found.getLast().due());
      }
      found.addAll(all(query.number(limit)));
      found.sort(QueueTicket.ORDER);
      found.subList(Math.min(limit, found.size()), found.size()).clear();
    }
    return found;
  }

  List<QueueTicket> deadlines(Front front) {
    return all(FrontQuery.bindUntil(session.sql(DEADLINES), front));
  }

  @Override
  public int count(String queue, Stage stage, int limit) {
    return counted(
        session.sql(COUNT_IN_QUEUE).text(queue).number(EnumCodes.STAGE.of(stage)).number(limit));
  }

  @Override
  public int count(String queue, String key, List<Stage> stages, int limit) {
    String query = COUNTS_WITH_KEY.computeIfAbsent(stages, QueueTicketTable::countWithKey);
    return counted(session.sql(query).text(queue).text(key).number(limit));
  }

  /// Counts the suspended executions of a queue, up to `limit`.
  public int sleeping(String queue, int limit) {
    int count = 0;
    for (Stage stage : Stage.OF_SLEEPERS) {
      count +=
          counted(
              session
                  .sql(COUNT_SLEEPING)
                  .text(queue)
                  .number(EnumCodes.STAGE.of(stage))
                  .number(limit - count)
                  .instant(ExecutionState.Untimed.LEASED.encoded()));
    }
    return count;
  }

  /// Returns the SQL condition for tickets at any of these stages.
  public static String stageIn(List<Stage> stages) {
    return stages.stream()
        .map(stage -> Integer.toString(EnumCodes.STAGE.of(stage)))
        .collect(Collectors.joining(", ", "stage IN (", ")"));
  }

  private static String countWithKey(List<Stage> stages) {
    return stages.stream()
        .map(stage -> ROWS_WITH_KEY + EnumCodes.STAGE.of(stage))
        .collect(Collectors.joining(" UNION ALL ", "SELECT count(*) FROM (", " LIMIT ?3)"));
  }

  @Override
  public @Nullable String keyAfter(String queue, String key) {
    return session.sql(NEXT_KEY).text(queue).text(key).first(Row::textOrNull);
  }

  private static int counted(SqlStatement query) {
    Long count = query.first(Row::number);
    return count == null ? 0 : count.intValue();
  }

  /// Returns the queues that have a ticket at this stage. The query jumps from one queue name to
  /// the next instead of reading every ticket. The first result may be the empty name, which
  /// represents jobs without a queue.
  public List<String> in(Stage stage, int limit) {
    List<String> found = new ArrayList<>();
    String name = count("", stage, 1) > 0 ? "" : queueAfter("", stage);
    while (name != null && found.size() < limit) {
      found.add(name);
      name = queueAfter(name, stage);
    }
    return found;
  }

  /// Returns queues that have a ticket at this stage, and skips the rest of a namespace after
  /// `share` of them. The default namespace has no prefix, so it can't be skipped.
  public List<String> inEachNamespace(Stage stage, int share, int limit) {
    List<String> found = new ArrayList<>();
    Map<NamespaceName, Integer> counts = new HashMap<>();
    String name = count("", stage, 1) > 0 ? "" : queueAfter("", stage);
    while (name != null && found.size() < limit) {
      found.add(name);
      NamespaceName owner = NamespaceName.of(name);
      boolean skips = !owner.isDefault() && counts.merge(owner, 1, Integer::sum) >= share;
      name = queueAfter(skips ? owner.value() + "/" + Character.MAX_VALUE : name, stage);
    }
    return found;
  }

  /// Returns the first `limit` queues of a namespace that have a ticket at this stage.
  List<String> in(Stage stage, NamespaceName namespace, int limit) {
    List<String> found = new ArrayList<>();
    String name = queueAfter(namespace.isDefault() ? "" : namespace.value() + "/", stage);
    while (name != null && found.size() < limit) {
      NamespaceName owner = NamespaceName.of(name);
      if (owner.equals(namespace)) {
        found.add(name);
        name = queueAfter(name, stage);
      } else {
        // The names of the default namespace have no prefix, so they lie between those of the
        // others.
        name =
            namespace.isDefault()
                ? queueAfter(owner.value() + "/" + Character.MAX_VALUE, stage)
                : null;
      }
    }
    return found;
  }

  private @Nullable String queueAfter(String queue, Stage stage) {
    return session
        .sql(NEXT_QUEUE)
        .number(EnumCodes.STAGE.of(stage))
        .text(queue)
        .first(Row::textOrNull);
  }

  /// Returns the earliest planned start among the waiting tickets, or null if none is waiting.
  /// Considers only the first `next` tickets of each waiting stage and level.
  public @Nullable Instant oldest(String queue, int next) {
    return Stage.WAITING.stream()
        .flatMap(stage ->
            Stream.iterate(
                    levelAfter(queue, stage, Long.MIN_VALUE),
                    Optional::isPresent,
                    level -> levelAfter(queue, stage, level.orElseThrow()))
                .flatMap(
                    level -> Stream.ofNullable(oldest(queue, stage, level.orElseThrow(), next))))
        .min(Comparator.naturalOrder())
        .orElse(null);
  }

  private Optional<Long> levelAfter(String queue, Stage stage, long level) {
    return Optional.ofNullable(
        session
            .sql(NEXT_LEVEL)
            .text(queue)
            .number(EnumCodes.STAGE.of(stage))
            .number(level)
            .first(Row::numberOrNull));
  }

  private @Nullable Instant oldest(String queue, Stage stage, long level, int next) {
    return session
        .sql(OLDEST)
        .text(queue)
        .number(EnumCodes.STAGE.of(stage))
        .number(level)
        .number(next)
        .first(Row::instantOrNull);
  }
}
