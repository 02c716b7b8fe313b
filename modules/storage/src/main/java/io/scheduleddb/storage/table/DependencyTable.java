package io.scheduleddb.storage.table;

import io.scheduleddb.api.dependency.Dependency;
import io.scheduleddb.api.dependency.GraphNode;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.store.DependencyStore;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The dependency graph: its edges, and the position of each job that has predecessors.
public final class DependencyTable {
  private static final String NODE =
      """
      SELECT number, recurring, status, coalesce(root, number), coalesce(depth, 0),
        coalesce(version, 0)
      FROM job LEFT JOIN graph_node ON graph_node.job = number\
      """;
  private static final String NODE_BY_ID = NODE + " WHERE id = ?";
  private static final String NODE_BY_NUMBER = NODE + " WHERE number = ?";
  private static final String PLACE = "INSERT OR REPLACE " + CheckedTables.GRAPH_NODE.into();

  private static final String SELECT = CheckedTables.DEPENDENCY.select();
  private static final String PREDECESSORS = SELECT + "WHERE job = ? ORDER BY name";
  private static final String DEPENDENTS =
      SELECT
          + "INDEXED BY dependency_by_predecessor WHERE predecessor = ? AND job > ? ORDER BY job LIMIT ?";
  private static final String PUT = "INSERT OR REPLACE " + CheckedTables.DEPENDENCY.into();
  private static final String UNLINK = "DELETE FROM dependency WHERE job = ?";
  private static final String OPEN_PREDECESSOR =
      "SELECT 1 FROM dependency INDEXED BY dependency_open WHERE job = ? AND closed = 0 LIMIT 1";
  private static final String ANY_DEPENDENT =
      "SELECT 1 FROM dependency INDEXED BY dependency_by_predecessor WHERE predecessor = ? AND closed = ? LIMIT 1";

  private static final String MARK =
      CheckedTables.GRAPH_MARK.select() + "WHERE job = ? AND kind = ?";
  private static final String SET_MARK = "INSERT OR REPLACE " + CheckedTables.GRAPH_MARK.into();

  private static final String REMOVE_NODE = "DELETE FROM graph_node WHERE job = ?";
  private static final String REMOVE_MARKS = "DELETE FROM graph_mark WHERE job = ?";

  private static final String REMOVE_MARK = REMOVE_MARKS + " AND kind = ?";

  private final Session session;

  public DependencyTable(Session session) {
    this.session = session;
  }

  public @Nullable GraphNode node(JobId id) {
    return session.sql(NODE_BY_ID).text(id.value()).first(DependencyTable::readNode);
  }

  public @Nullable GraphNode node(long job) {
    return session.sql(NODE_BY_NUMBER).number(job).first(DependencyTable::readNode);
  }

  public void place(long job, long root, int depth, long version) {
    session
        .sql(PLACE)
        .number(job)
        .number(root)
        .number(depth)
        .number(version)
        .checksum(CheckedTables.GRAPH_NODE)
        .run();
  }

  public List<Dependency> predecessors(long job) {
    return session.sql(PREDECESSORS).number(job).all(DependencyTable::read);
  }

  public List<Dependency> dependents(long predecessor, long after, int limit) {
    return session
        .sql(DEPENDENTS)
        .number(predecessor)
        .number(after)
        .number(limit)
        .all(DependencyTable::read);
  }

  public void put(Dependency edge) {
    session
        .sql(PUT)
        .number(edge.job())
        .text(edge.name())
        .number(edge.predecessor())
        .flag(edge.closed())
        .checksum(CheckedTables.DEPENDENCY)
        .run();
  }

  public void unlink(long job) {
    session.sql(UNLINK).number(job).run();
  }

  /// Removes the rows of a job. The edges from its dependents stay until those are removed.
  public void removeAll(long job) {
    unlink(job);
    session.sql(REMOVE_NODE).number(job).run();
    session.sql(REMOVE_MARKS).number(job).run();
  }

  public boolean hasOpenPredecessor(long job) {
    return session.sql(OPEN_PREDECESSOR).number(job).first(Row::number) != null;
  }

  public boolean hasDependent(long predecessor, boolean closed) {
    return session.sql(ANY_DEPENDENT).number(predecessor).flag(closed).first(Row::number) != null;
  }

  public @Nullable Instant mark(long job, DependencyStore.Mark mark) {
    return session
        .sql(MARK)
        .number(job)
        .number(EnumCodes.MARK.of(mark))
        .first(row -> row.verify(CheckedTables.GRAPH_MARK).skip(2).instant());
  }

  public void setMark(long job, DependencyStore.Mark mark, @Nullable Instant at) {
    if (at == null) {
      session.sql(REMOVE_MARK).number(job).number(EnumCodes.MARK.of(mark)).run();
      return;
    }
    session
        .sql(SET_MARK)
        .number(job)
        .number(EnumCodes.MARK.of(mark))
        .instant(at)
        .checksum(CheckedTables.GRAPH_MARK)
        .run();
  }

  private static GraphNode readNode(Row row) {
    return new GraphNode(
        row.number(),
        row.flag(),
        EnumCodes.STATUS.word(row.code()),
        row.number(),
        row.code(),
        row.number());
  }

  private static Dependency read(Row row) {
    return new Dependency(
        row.verify(CheckedTables.DEPENDENCY).number(), row.text(), row.number(), row.flag());
  }
}
