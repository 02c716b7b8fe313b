package io.scheduleddb.sdk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// Compiles the TypeScript SDK for the tests' Node.js programs.
public final class TypeScriptSdk {
  private TypeScriptSdk() {}

  /// Compiles the SDK into `folder`, and returns the URL from which to import it.
  public static String compile(Path folder) throws Exception {
    String script =
        """
        . "$(dirname "$0")/lib/project.sh" && install_node_packages &&
        node_modules/.bin/tsc --noCheck --project modules/sdks/typescript/tsconfig.package.json --outDir "$1"
        """;
    Process compiler =
        new ProcessBuilder("sh", "-c", script, "scripts/test", folder.toString())
            .directory(Path.of("../../..").toFile())
            .redirectErrorStream(true)
            .start();
    String printed = new String(compiler.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, compiler.waitFor(), printed);
    Files.writeString(folder.resolve("package.json"), "{\"type\":\"module\"}");
    return folder.resolve("index.js").toUri().toString();
  }
}
