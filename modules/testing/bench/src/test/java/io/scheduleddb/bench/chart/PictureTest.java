package io.scheduleddb.bench.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Charts match their tables, and any point can be measured again.
class PictureTest {
  private static final Picture RATES =
      new Picture("rates", "Calls & more", "nodes", Scale.COUNTED, "per second");

  @TempDir private Path folder;

  private String read(String name) throws Exception {
    return Files.readString(folder.resolve(name));
  }

  @Test
  void aPointIsMeasuredAgainAndTheOthersStay() throws Exception {
    RATES.update(folder, "ours", Map.of(1.0, List.of(900.0), 3.0, List.of(1350.26)));
    RATES.update(folder, "theirs", Map.of(1.0, List.of(400.0)));
    RATES.update(folder, "ours", Map.of(1.0, List.of(950.0, 1000.0, 20.0)));
    assertEquals(
        """
        curve,nodes,per second
        ours,1,950
        ours,1,1000
        ours,1,20
        ours,3,1350.3
        theirs,1,400
        """,
        read("rates.csv"));
  }

  @Test
  void pointsAreTheMediansOfTheirRuns() throws Exception {
    RATES.update(folder, "ours", Map.of(1.0, List.of(950.0, 1000.0, 20.0), 2.0, List.of(3.0, 4.0)));
    String svg = read("rates.svg");
    assertTrue(svg.contains("<title>1: 950</title>"), svg);
    assertTrue(svg.contains("<title>2: 3.5</title>"), svg);
  }

  @Test
  void everythingIsInsideThePicture() throws Exception {
    RATES.update(folder, "ours", Map.of(1.0, List.of(900.0), 5.0, List.of(1999.0)));
    String svg = read("rates.svg");
    assertTrue(svg.contains("Calls &amp; more"));
    assertFalse(svg.matches("(?s).*\"-\\d.*"), "below 0: " + svg);
  }

  @Test
  void axesHaveRoundNumbers() {
    assertEquals(
        List.of(0.0, 500.0, 1000.0, 1500.0, 2000.0), Axis.over("", 3, 1840, Scale.LINEAR).ticks());
    assertEquals(List.of(1.0, 2.0, 3.0), Axis.over("", 1, 3, Scale.COUNTED).ticks());
    assertEquals(List.of(10.0, 100.0, 1000.0), Axis.over("", 20, 700, Scale.LOGARITHMIC).ticks());
    assertEquals(
        List.of("10 000", "1 M", "0.5"), List.of(1e4, 1e6, 0.5).stream().map(Axis::label).toList());
  }
}
