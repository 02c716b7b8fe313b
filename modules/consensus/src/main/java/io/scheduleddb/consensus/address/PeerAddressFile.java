package io.scheduleddb.consensus.address;

import io.scheduleddb.api.codec.UnreadableMessageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stores the IP addresses of the other nodes for the next startup, when DNS may still return stale
/// addresses for all of them. If the file is lost, finding those nodes just takes longer, so the
/// file isn't synced and errors are only logged. Writes must not be concurrent.
public final class PeerAddressFile {
  private static final Logger LOG = LoggerFactory.getLogger(PeerAddressFile.class);

  private final Path file;

  /// @param directory the log directory
  public PeerAddressFile(Path directory) {
    this.file = directory.resolve("places");
  }

  /// Returns the stored addresses, or none if the file is missing or unreadable.
  public PeerAddresses read() {
    try {
      return PeerAddresses.read(Files.readAllBytes(file));
    } catch (NoSuchFileException e) {
      return PeerAddresses.NONE;
    } catch (IOException | UnreadableMessageException e) {
      LOG.warn("Cannot read {}, so finding other nodes may take longer: {}", file, e.toString());
      return PeerAddresses.NONE;
    }
  }

  public void write(PeerAddresses places) {
    Path draft = file.resolveSibling("places.new");
    try {
      Files.write(draft, places.write());
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      LOG.warn("Cannot write {}, so finding other nodes may take longer: {}", file, e.toString());
    }
  }
}
