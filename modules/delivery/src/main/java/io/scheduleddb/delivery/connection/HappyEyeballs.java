package io.scheduleddb.delivery.connection;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Connects to the first of several addresses that accepts (RFC 8305). Each attempt gets a head
/// start and then continues concurrently with the next, so a dead address costs little time and a
/// slow one is not abandoned.
public final class HappyEyeballs {
  /// The delay that RFC 8305 recommends.
  private static final Duration HEAD_START = Duration.ofMillis(250);

  private final List<InetSocketAddress> addresses;
  private final List<SocketChannel> runners = new ArrayList<>();
  private final BlockingQueue<Finish> finishes = new LinkedBlockingQueue<>();

  /// @param failure null if the connection was established
  private record Finish(
      InetSocketAddress address, SocketChannel channel, @Nullable IOException failure) {}

  /// An established connection.
  ///
  /// @param slower the addresses that were tried before the winning address
  public record Winner(SocketChannel channel, List<InetSocketAddress> slower) {}

  private HappyEyeballs(List<InetSocketAddress> addresses) {
    this.addresses = addresses;
  }

  /// Waits until an address accepts, all have failed, or the thread is interrupted. If there is
  /// only one address, it is connected on the calling thread.
  public static Winner connect(List<InetSocketAddress> addresses)
      throws IOException, InterruptedException {
    if (addresses.size() > 1) {
      return new HappyEyeballs(addresses).run();
    }
    SocketChannel channel = SocketChannel.open();
    connect(channel, addresses.getFirst());
    return new Winner(channel, List.of());
  }

  private Winner run() throws IOException, InterruptedException {
    Finish winner = null;
    try {
      winner = await();
      return new Winner(winner.channel, addresses.subList(0, addresses.indexOf(winner.address)));
    } finally {
      for (SocketChannel runner : runners) {
        if (winner == null || !runner.equals(winner.channel)) {
          // Closing the channel also ends the thread that is connecting it.
          runner.close();
        }
      }
    }
  }

  private Finish await() throws IOException, InterruptedException {
    IOException failure = null;
    int failed = 0;
    while (true) {
      boolean more = runners.size() < addresses.size();
      if (more) {
        start(addresses.get(runners.size()));
      }
      boolean last = runners.size() == addresses.size();
      Finish finish =
          last ? finishes.take() : finishes.poll(HEAD_START.toNanos(), TimeUnit.NANOSECONDS);
      if (finish == null) {
        continue;
      }
      if (finish.failure == null) {
        return finish;
      }
      failure = moreInformative(failure, finish.failure);
      failed++;
      if (failed == addresses.size()) {
        throw failure;
      }
    }
  }

  /// Picks the failure to report. A refused connection is more informative than an unreachable
  /// address.
  private static IOException moreInformative(@Nullable IOException one, IOException other) {
    return one == null || (other instanceof ConnectException && !(one instanceof ConnectException))
        ? other
        : one;
  }

  private void start(InetSocketAddress address) throws IOException {
    SocketChannel channel = SocketChannel.open();
    runners.add(channel);
    Thread.ofVirtual()
        .name("delivery-connect")
        .start(() -> {
          try {
            connect(channel, address);
            finishes.add(new Finish(address, channel, null));
          } catch (IOException e) {
            finishes.add(new Finish(address, channel, e));
          }
        });
  }

  private static void connect(SocketChannel channel, InetSocketAddress address) throws IOException {
    try {
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
      channel.socket().connect(address);
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }
}
