package io.scheduleddb.web.endpoint.common;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.JobService.Page;
import io.scheduleddb.api.service.NamespaceService;
import io.scheduleddb.api.service.NamespaceService.Details;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.SortedSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Paginates one namespace's entries, given a list of all entries sorted by qualified name.
///
/// As soon as a read finds an entry of another namespace, the rest of that namespace is skipped.
/// Reads start with one entry, and double in size as long as they return only entries of the
/// requested namespace. The cost of a page is therefore about its own size plus one entry per
/// skipped namespace.
public final class NamespacePages {
  /// Sorts after every name in a namespace.
  private static final char LAST = '\uffff';

  private NamespacePages() {}

  /// @param namespace the namespace; null for all
  /// @param after the last name of the previous page; empty for the first page
  /// @param all returns up to the given number of entries after a name
  public static <T> Page<T> of(
      @Nullable NamespaceName namespace,
      String after,
      int limit,
      BiFunction<String, Integer, Page<T>> all,
      Function<T, String> name) {
    List<T> found = new ArrayList<>();
    String position = first(namespace, after);
    int size = namespace == null ? limit + 1 : 1;
    while (position != null) {
      Page<T> page = all.apply(position, Math.min(size, limit + 1 - found.size()));
      position = page.more() ? name.apply(page.items().getLast()) : null;
      size = Math.min(2 * size, limit + 1);
      for (T item : page.items()) {
        if (!isIn(name.apply(item), namespace)) {
          position = positionAfter(name.apply(item), namespace);
          size = 1;
          break;
        }
        if (found.size() == limit) {
          return new Page<>(found, true);
        }
        found.add(item);
      }
    }
    return new Page<>(found, false);
  }

  /// Like [#of], for a list whose items are read lazily. A page can be shorter than `limit` even if
  /// more pages follow.
  public static <T> ResultPage<T, String> streamed(
      @Nullable NamespaceName namespace,
      String after,
      int limit,
      BiFunction<String, Integer, ResultPage<T, String>> all,
      Function<T, String> name) {
    String position = first(namespace, after);
    while (position != null) {
      Iterator<T> probe = all.apply(position, 1).items();
      if (!probe.hasNext()) {
        break;
      }
      String first = name.apply(probe.next());
      if (isIn(first, namespace)) {
        ResultPage<T, String> page = all.apply(position, limit);
        String next = page.next();
        return new ResultPage<>(
            new Filtered<>(page.items(), item -> isIn(name.apply(item), namespace)),
            page.read(),
            next == null || isIn(next, namespace) ? next : positionAfter(next, namespace));
      }
      position = positionAfter(first, namespace);
    }
    return new ResultPage<>(List.of(), null);
  }

  /// Returns a page of the namespaces with these names, looking up each one.
  public static Page<Details> named(
      NamespaceService namespaces,
      SortedSet<String> names,
      String after,
      int limit,
      Consistency consistency) {
    List<Details> found = new ArrayList<>();
    for (String name : names.tailSet(after + '\0')) {
      try {
        found.add(namespaces.namespace(new NamespaceName(name), consistency));
      } catch (ProblemException e) {
        // A key or role can name a namespace that doesn't exist.
        if (e.problem().kind() != Problem.Kind.NOT_FOUND) {
          throw e;
        }
      }
      if (found.size() > limit) {
        return new Page<>(found.subList(0, limit), true);
      }
    }
    return new Page<>(found, false);
  }

  private static String first(@Nullable NamespaceName namespace, String after) {
    return namespace == null || namespace.isDefault() || !after.isEmpty()
        ? after
        : namespace.qualify("");
  }

  /// Entries with an empty local name are internal and are never listed.
  private static boolean isIn(String name, @Nullable NamespaceName namespace) {
    return (namespace == null || namespace.has(name)) && !NamespaceName.local(name).isEmpty();
  }

  /// Returns the position from which to continue after the unwanted entry `foreign`, or null if no
  /// wanted entry can follow. A namespace's names are contiguous, so a whole namespace is skipped
  /// in one step.
  private static @Nullable String positionAfter(String foreign, @Nullable NamespaceName namespace) {
    if (NamespaceName.local(foreign).isEmpty()) {
      return foreign;
    }
    return namespace != null && namespace.isDefault()
        ? NamespaceName.of(foreign).qualify("") + LAST
        : null;
  }

  /// Filters an iterator.
  private static final class Filtered<T> implements Iterator<T> {
    private final Iterator<T> all;
    private final Predicate<T> wanted;
    private @Nullable T next;

    private Filtered(Iterator<T> all, Predicate<T> wanted) {
      this.all = all;
      this.wanted = wanted;
    }

    @Override
    public boolean hasNext() {
      while (next == null && all.hasNext()) {
        T candidate = all.next();
        next = wanted.test(candidate) ? candidate : null;
      }
      return next != null;
    }

    @Override
    public T next() {
      if (!hasNext() || next == null) {
        throw new NoSuchElementException();
      }
      T item = next;
      next = null;
      return item;
    }
  }
}
