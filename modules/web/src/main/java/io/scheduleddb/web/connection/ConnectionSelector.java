package io.scheduleddb.web.connection;

import io.helidon.common.buffers.BufferData;
import io.helidon.webserver.ConnectionContext;
import io.helidon.webserver.http1.Http1Config;
import io.helidon.webserver.http1.Http1ConnectionSelector;
import io.helidon.webserver.spi.ServerConnection;
import io.helidon.webserver.spi.ServerConnectionSelector;
import java.util.Set;

/// Serves every connection with Helidon's HTTP/1.1 implementation, wrapped in a [ClientConnection].
public final class ConnectionSelector implements ServerConnectionSelector {
  private final ServerConnectionSelector http1;
  private final Http1Config config;
  private final StallWatch stalls;
  private final ConnectionDrain drain;
  private final ConnectionMemory memory;

  public ConnectionSelector(
      Http1Config config, StallWatch stalls, ConnectionDrain drain, ConnectionMemory memory) {
    http1 = Http1ConnectionSelector.builder().config(config).build();
    this.config = config;
    this.stalls = stalls;
    this.drain = drain;
    this.memory = memory;
  }

  @Override
  public int bytesToIdentifyConnection() {
    return 0;
  }

  @Override
  public Support supports(BufferData data) {
    return Support.SUPPORTED;
  }

  @Override
  public Set<String> supportedApplicationProtocols() {
    return http1.supportedApplicationProtocols();
  }

  @Override
  public ServerConnection connection(ConnectionContext context) {
    return new ClientConnection(context, http1, config, stalls, drain, memory);
  }
}
