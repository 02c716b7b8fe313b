package io.scheduleddb.consensus.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.log.Headroom;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.consensus.codec.PeerMessages.PulseResponse;
import io.scheduleddb.consensus.quorum.MemberResponses.Response;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class VoterCapacityTest {
  @Test
  void aFullDiskOutranksTheShortagesOfOtherVoters() {
    VoterCapacity capacity = new VoterCapacity(() -> "over the limit");
    capacity.update(List.of(response("a", "over the limit"), response("b", Capacity.FULL)));
    assertEquals("member b: the disk is full", capacity.shortage());
  }

  @Test
  void theVoterWithTheLeastHeadroomDecides() {
    VoterCapacity capacity = new VoterCapacity(Capacity.UNLIMITED);
    Headroom least = new Headroom(100 << 20, 30 << 20);
    capacity.update(
        List.of(
            response("a", "over", new Headroom(100 << 20, 90 << 20)),
            response("b", "over", least),
            response("c", null, Headroom.UNUSED)));
    assertEquals(least, capacity.headroom());
  }

  private static Response response(String peer, String shortage) {
    return response(peer, shortage, Headroom.UNUSED);
  }

  private static Response response(String peer, String shortage, Headroom headroom) {
    return new Response(
        new PulseResponse(peer, 1, Instant.EPOCH, shortage, null, 0, true, headroom), 0);
  }
}
