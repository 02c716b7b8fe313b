package io.scheduleddb.testkit.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/// Hands out loopback ports that stay free until a node binds them, and while it is down.
///
/// The ports are below the ephemeral range, so no client socket takes one. Tests run in several
/// processes, so each port is also reserved with a lock on one byte of a shared file, which lasts
/// until the process exits.
public final class FreePorts {
  private static final int FIRST = 20_000;
  private static final int COUNT = 12_000;
  private static final AtomicInteger NEXT =
      new AtomicInteger(ThreadLocalRandom.current().nextInt(COUNT));
  private static final FileChannel RESERVATIONS = openReservations();

  private FreePorts() {}

  private static FileChannel openReservations() {
    String name = "scheduled-db-ports-" + System.getProperty("user.name");
    try {
      // Runs with different temporary directories share the ports.
      return FileChannel.open(
          Path.of("/tmp", name), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Returns a port that is neither in use nor reserved.
  public static int next() {
    for (int tries = 0; tries < COUNT; tries++) {
      int port = FIRST + Math.floorMod(NEXT.getAndIncrement(), COUNT);
      try (ServerSocket socket = new ServerSocket()) {
        if (RESERVATIONS.tryLock(port, 1, false) != null) {
          socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
          return port;
        }
      } catch (IOException | OverlappingFileLockException e) {
        // The port is in use.
      }
    }
    throw new IllegalStateException("no port is free from " + FIRST + " on");
  }
}
