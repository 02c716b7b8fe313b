package io.scheduleddb.server.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Divides the process's file descriptors among their uses. Each connection takes one. Without a
/// separate limit, clients could use up all descriptors, and the node could no longer accept
/// connections, make calls or write files.
///
/// @param connections the maximum number of API connections from clients and other nodes
/// @param calls the maximum number of in-flight calls
/// @param idleCalls the maximum number of idle connections to receivers
record FileDescriptorBudget(int connections, int calls, int idleCalls) {
  /// The descriptors reserved for the node itself. A single node uses about 40 for the store, its
  /// readers, the log and the JVM. A cluster adds connections to up to six other nodes, and the
  /// store copies made for them.
  static final int OWN = 160;

  /// The minimum number of connections and of calls that a node needs to be useful.
  private static final int MINIMUM = 8;

  /// Returns this budget if it fits in `files` descriptors, otherwise a reduced budget. Calls may
  /// use up to half of the descriptors.
  FileDescriptorBudget within(long files) {
    long room = Math.max(files - OWN, 0);
    long forCalls = Math.min((long) calls + idleCalls, room / 2);
    int clients = (int) Math.min(connections, room - forCalls);
    if (forCalls == (long) calls + idleCalls) {
      return new FileDescriptorBudget(Math.max(clients, MINIMUM), calls, idleCalls);
    }
    int inFlight = (int) Math.min(calls, forCalls * 2 / 3);
    return new FileDescriptorBudget(
        Math.max(clients, MINIMUM),
        Math.max(inFlight, MINIMUM),
        (int) Math.min(idleCalls, forCalls - inFlight));
  }

  /// Returns the process's limit on open files. The JVM has raised the soft limit to the hard
  /// limit.
  static long limit() {
    String label = "Max open files";
    try (Stream<String> lines = Files.lines(Path.of("/proc/self/limits"))) {
      return lines
          .filter(line -> line.startsWith(label))
          .map(line -> line.substring(label.length()).strip().split("\\s+", 2)[0])
          .filter(text -> text.matches("\\d{1,18}"))
          .mapToLong(Long::parseLong)
          .findFirst()
          .orElse(Long.MAX_VALUE);
    } catch (IOException e) {
      return Long.MAX_VALUE;
    }
  }
}
