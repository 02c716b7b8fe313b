package io.scheduleddb.discovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeout;

import io.scheduleddb.testkit.cluster.Await;
import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jgroups.JChannel;
import org.jgroups.protocols.DISCARD;
import org.jgroups.protocols.TP;
import org.jgroups.stack.ProtocolStack;
import org.jgroups.util.Util;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests membership in a group of three on loopback.
@Tag("extended")
class GossipGroupTest {
  private static final String A = "127.0.0.1:18080";
  private static final String B = "127.0.0.1:18081";
  private static final String C = "127.0.0.1:18082";

  private static final AtomicInteger NEXT_PORT =
      new AtomicInteger(ThreadLocalRandom.current().nextInt(10_000));

  private final List<GossipGroup> groups = new ArrayList<>();
  private int[] ports;

  @BeforeEach
  void choosePorts() {
    ports = freePorts(3);
  }

  @AfterEach
  void leave() {
    groups.forEach(GossipGroup::close);
  }

  /// Picks ports below the ephemeral range, so that no connection takes a stopped member's port.
  static int[] freePorts(int count) {
    return IntStream.generate(NEXT_PORT::getAndIncrement)
        .map(next -> 10_000 + Math.floorMod(next, 10_000))
        .filter(GossipGroupTest::isFree)
        .limit(count)
        .toArray();
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port)) {
      return socket.isBound();
    } catch (IOException e) {
      return false;
    }
  }

  /// Starts a member whose seeds are the members with the indexes in `seeds`.
  private GossipGroup join(String http, @Nullable String token, int own, int... seeds)
      throws Exception {
    return join("test", http, token, own, seeds);
  }

  private GossipGroup join(
      String cluster, String http, @Nullable String token, int own, int... seeds) throws Exception {
    List<HostPort> hosts =
        Arrays.stream(seeds).mapToObj(i -> new HostPort("localhost", ports[i])).toList();
    TokenEncryption seal = token == null ? null : new TokenEncryption(token, cluster);
    GossipGroup group = new GossipGroup(cluster, http, ports[own], hosts, seal);
    groups.add(group);
    return group;
  }

  private static Supplier<Set<String>> members(GossipGroup group) {
    return group::members;
  }

  private static void awaitMembers(GossipGroup group, Set<String> expected) {
    Await.SHORT.untilEquals("the member set", expected, members(group)::get);
  }

  @Test
  void threeFindEachOtherThroughOne() throws Exception {
    GossipGroup a = join(A, null, 0, 0);
    assertEquals(Set.of(A), a.members());
    GossipGroup b = join(B, null, 1, 0);
    GossipGroup c = join(C, null, 2, 0);
    for (GossipGroup each : List.of(a, b, c)) {
      awaitMembers(each, Set.of(A, B, C));
    }
  }

  @Test
  void aCrashedMemberIsDroppedAndFoundAgainAfterARestart() throws Exception {
    GossipGroup a = join(A, "secret", 0, 0, 1, 2);
    GossipGroup b = join(B, "secret", 1, 0, 1, 2);
    GossipGroup c = join(C, "secret", 2, 0, 1, 2);
    awaitMembers(a, Set.of(A, B, C));
    Util.shutdown(c.channel, false);
    awaitMembers(a, Set.of(A, B));
    awaitMembers(b, Set.of(A, B));
    String elsewhere = "127.0.0.1:18083";
    GossipGroup back = join(elsewhere, "secret", 2, 0, 1, 2);
    for (GossipGroup each : List.of(a, b, back)) {
      awaitMembers(each, Set.of(A, B, elsewhere));
    }
  }

  /// The first member is the coordinator, so another must take over.
  @Test
  void survivesTheCrashOfTheCoordinator() throws Exception {
    GossipGroup a = join(A, null, 0, 0, 1, 2);
    GossipGroup b = join(B, null, 1, 0, 1, 2);
    GossipGroup c = join(C, null, 2, 0, 1, 2);
    awaitMembers(c, Set.of(A, B, C));
    Util.shutdown(a.channel, false);
    awaitMembers(b, Set.of(B, C));
    awaitMembers(c, Set.of(B, C));
  }

  @Test
  void groupsMergeAfterAPartition() throws Exception {
    GossipGroup a = join(A, "secret", 0, 0, 1, 2);
    GossipGroup b = join(B, "secret", 1, 0, 1, 2);
    GossipGroup c = join(C, "secret", 2, 0, 1, 2);
    awaitMembers(a, Set.of(A, B, C));
    cutOff(c.channel);
    awaitMembers(a, Set.of(A, B));
    awaitMembers(c, Set.of(C));
    c.channel.getProtocolStack().removeProtocol(DISCARD.class);
    for (GossipGroup each : List.of(a, b, c)) {
      awaitMembers(each, Set.of(A, B, C));
    }
  }

  private static void cutOff(JChannel channel) throws Exception {
    DISCARD all = new DISCARD().setAddress(channel.getAddress()).discardAll(true);
    channel.getProtocolStack().insertProtocol(all, ProtocolStack.Position.ABOVE, TP.class);
  }

  /// Members that start simultaneously may miss each other, but their groups merge.
  @Test
  void membersThatFoundedGroupsOfTheirOwnComeTogether() throws Exception {
    GossipGroup a = join(A, null, 0, 0);
    GossipGroup b = join(B, null, 1, 1);
    a.seed(List.of(new HostPort("localhost", ports[1])));
    awaitMembers(a, Set.of(A, B));
    awaitMembers(b, Set.of(A, B));
  }

  @Test
  void aMemberThatLeavesIsDroppedImmediately() throws Exception {
    GossipGroup a = join(A, null, 0, 0);
    GossipGroup b = join(B, null, 1, 0);
    awaitMembers(a, Set.of(A, B));
    b.close();
    // A graceful departure is noticed before the failure detection timeout.
    assertTimeout(Duration.ofSeconds(4), () -> awaitMembers(a, Set.of(A)));
  }

  @Test
  void onlyThoseWithTheTokenTakePart() throws Exception {
    GossipGroup a = join(A, "secret", 0, 0, 1, 2);
    GossipGroup other = join(B, "another", 1, 0, 1, 2);
    GossipGroup none = join(C, null, 2, 0, 1, 2);
    assertEquals(Set.of(A), a.members());
    assertEquals(Set.of(B), other.members());
    assertEquals(Set.of(C), none.members());
  }

  @Test
  void clustersWithOtherNamesArentSeen() throws Exception {
    GossipGroup a = join("one", A, null, 0, 0, 1);
    GossipGroup b = join("two", B, null, 1, 0, 1);
    assertEquals(Set.of(A), a.members());
    assertEquals(Set.of(B), b.members());
  }
}
