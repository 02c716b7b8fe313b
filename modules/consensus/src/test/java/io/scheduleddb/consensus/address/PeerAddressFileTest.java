package io.scheduleddb.consensus.address;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.consensus.address.PeerAddresses.Place;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerAddressFileTest {
  @TempDir Path directory;

  @Test
  void keepsAddressesForTheNextStartup() {
    PeerAddresses places = new PeerAddresses("c", List.of(new Place("n1~a", "10.0.0.1")));
    new PeerAddressFile(directory).write(places);
    assertEquals(places, new PeerAddressFile(directory).read());
  }

  @Test
  void aMissingOrCorruptFileHasNoAddresses() throws Exception {
    assertEquals(PeerAddresses.NONE, new PeerAddressFile(directory).read());
    Files.writeString(directory.resolve("places"), "n1 is over there");
    assertEquals(PeerAddresses.NONE, new PeerAddressFile(directory).read());
  }
}
