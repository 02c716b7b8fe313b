package io.scheduleddb.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks which compiler options the launcher chooses. It runs a copy of the launcher that reads
/// its cgroups from a temporary directory, with a `java` that prints its arguments.
class LauncherIT {
  private static final String SMALL = "/lib/small-cpu-limit.options";

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0::/                 | cpu.max=30000 100000                                     | true
          0::/                 | cpu.max=100000 100000                                    | true
          0::/                 | cpu.max=100001 100000                                    | false
          0::/                 | cpu.max=max 100000                                       | false
          0::/a.slice/b        | a.slice/cpu.max=50000 100000;a.slice/b/cpu.max=max 100000 | true
          0::/a.slice/b        | other/cpu.max=50000 100000                               | false
          3:cpu,cpuacct:/pod/c | cpu/cpu.cfs_quota_us=20000;cpu/cpu.cfs_period_us=100000  | true
          3:cpuacct,cpu:/      | cpu/cpu.cfs_quota_us=-1;cpu/cpu.cfs_period_us=100000     | false
          3:cpuset:/           | cpu/cpu.cfs_quota_us=20000;cpu/cpu.cfs_period_us=100000  | false
          """)
  void aNodeWithAtMostOneCpuGetsTheOptionsForSmallLimits(String cgroup, String files, boolean small)
      throws Exception {
    prepare(cgroup, files);
    assertEquals(small, launch("").contains(SMALL));
  }

  @Test
  void aUserWhoChoosesTheCompilersGetsNoFurtherOptions() throws Exception {
    prepare("0::/", "cpu.max=30000 100000");
    assertTrue(launch("-Xmx64m").contains(SMALL));
    assertFalse(launch("-Xmx64m -XX:TieredStopAtLevel=4").contains(SMALL));
  }

  private void prepare(String cgroup, String files) throws IOException {
    write("cgroup", cgroup);
    for (String file : files.split(";", -1)) {
      String[] nameAndContent = file.split("=", 2);
      write("cgroups/" + nameAndContent[0], nameAndContent[1]);
    }
    write(
        "bin/scheduled-db",
        Files.readString(Path.of("src/main/image/bin/scheduled-db"))
            .replace("/proc/self/cgroup", folder.resolve("cgroup").toString())
            .replace("/sys/fs/cgroup", folder.resolve("cgroups").toString()));
    assertTrue(write("bin/java", "#!/bin/sh\necho \"$@\"").toFile().setExecutable(true));
  }

  private Path write(String name, String content) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, content + "\n");
  }

  private String launch(String options) throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder("sh", folder.resolve("bin/scheduled-db").toString());
    builder.environment().put("SCHEDULED_DB_JVM_OPTIONS", options);
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
    return output;
  }
}
