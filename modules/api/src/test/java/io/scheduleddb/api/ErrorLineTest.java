package io.scheduleddb.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ErrorLineTest {
  /// The expected line is marked with `»`.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "throw Error(x)\n^\n\n»Error: disk full\n    at a (b.js:1:7) {\n  code: 'X'\n}\n\nNode.js v22.1.0",
        "^\n»disk full\n(Use `node --trace-uncaught ...` to show where)\n\nNode.js v22.1.0",
        "»Exception in thread \"main\" a.Full: disk\nmore\n\tat A.b(A.java:1)",
        "a.BException: c\n\tat A.b(A.java:1)\n»Caused by: a.Full: disk\n\tat A.c(A.java:2)\n\t... 1 more",
        "Traceback (most recent call last):\n  File \"a.py\", line 1\n    b()\n»OSError: disk full\n(See the manual)",
        "»panic: disk full\n\ngoroutine 1 [running]:\nmain.main()\n\t/a/main.go:4 +0x25\nexit status 2",
        "Error: handled\n    at a (b.js:1:7)\n»pg_dump: disk full\n"
      })
  void theErrorIsFoundInTheOutput(String output) {
    assertEquals(
        output.substring(output.indexOf('»') + 1).lines().findFirst().orElseThrow(),
        ErrorLine.of(output.replace("»", "")));
  }
}
