package io.scheduleddb.web.endpoint.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.service.JobService.Page;
import io.scheduleddb.api.service.NamespaceService;
import io.scheduleddb.web.InProcessScheduler;
import io.scheduleddb.web.ServiceSpy;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// A page costs its own size plus one entry per skipped namespace, whatever other teams store.
class NamespacePagesTest {
  private static final int TEAMS = 50;

  private final TreeSet<String> names = new TreeSet<>();
  private int read;

  NamespacePagesTest() {
    for (int team = 0; team < TEAMS; team++) {
      names.add("t" + team + "x");
      for (int item = 0; item < 200; item++) {
        names.add("t" + team + "/q" + item);
      }
    }
  }

  private Page<String> all(String after, int limit) {
    List<String> found = names.tailSet(after, false).stream().limit(limit).toList();
    read += found.size();
    return new Page<>(found, !found.isEmpty() && names.higher(found.getLast()) != null);
  }

  @Test
  void theDefaultNamespaceSkipsOtherTeamsWithoutReadingTheirEntries() {
    Page<String> page =
        NamespacePages.of(NamespaceName.DEFAULT, "", 1_000, this::all, name -> name);

    assertEquals(names.stream().filter(name -> !name.contains("/")).toList(), page.items());
    assertTrue(read <= 4 * TEAMS, () -> read + " entries read");
  }

  @Test
  void aTeamReadsAtMostTwiceItsOwnEntries() {
    NamespaceName team = new NamespaceName("t1");
    Page<String> first = NamespacePages.of(team, "", 150, this::all, name -> name);
    Page<String> rest =
        NamespacePages.of(team, first.items().getLast(), 1_000, this::all, name -> name);

    assertTrue(first.more() && !rest.more());
    assertEquals(List.of(150, 50), List.of(first.items().size(), rest.items().size()));
    assertTrue(read <= 400, () -> read + " entries read");
  }

  @Test
  void aStreamedListSkipsEachTeamAfterOneEntry() {
    names.removeIf(name -> !name.contains("/"));
    names.add("z");

    ResultPage<String, String> page =
        NamespacePages.streamed(
            NamespaceName.DEFAULT,
            "",
            100,
            (after, limit) -> new ResultPage<>(all(after, limit).items(), null),
            name -> name);

    assertEquals("z", page.items().next());
    assertEquals(TEAMS + 2, read);
  }

  @Test
  void aTeamsNamespacesAreLookedUpByName() {
    try (InProcessScheduler scheduler = new InProcessScheduler()) {
      ServiceSpy spy = new ServiceSpy();
      NamespaceService namespaces = spy.wrap(scheduler.services()).namespaces();
      IntStream.range(0, 50).forEach(i -> namespaces.put(new NamespaceName("n" + i), Quota.NONE));

      Page<NamespaceService.Details> page =
          NamespacePages.named(
              namespaces,
              new TreeSet<>(Set.of("gone", "n4", "n7", "n9")),
              "",
              2,
              Consistency.LOCAL);

      assertEquals(
          List.of("n4", "n7"),
          page.items().stream().map(each -> each.namespace().name().value()).toList());
      assertTrue(page.more());
      assertEquals(4, spy.invocations("namespace").size());
      assertEquals(List.of(), spy.invocations("namespaces", "names"));
    }
  }
}
