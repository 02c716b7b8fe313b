package io.scheduleddb.client.replay;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

/** Identifies a step or a wait in its execution. The uses of a name count from 1. */
public record StepId(String name, int use) {
  /** Returns the ID of a wait in a request. */
  static StepId ofWait(Map<String, Object> wait) {
    Object name = wait.getOrDefault("event", wait.getOrDefault("children", wait.get("name")));
    return new StepId(String.valueOf(name), (int) StepEntry.number(wait, "use", 1));
  }

  /** Returns the fields that identify the step in a request. */
  public Map<String, Object> fields(String nameField) {
    return new HashMap<>(use == 1 ? Map.of(nameField, name) : Map.of(nameField, name, "use", use));
  }

  /** Returns the first bytes of a text's SHA-256, in hexadecimal. */
  static String digest(String text, int bytes) {
    try {
      byte[] hash =
          MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
      return HexFormat.of().formatHex(hash, 0, bytes);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  String markId() {
    return digest(name + '\0' + use, 6);
  }

  StepId withSuffix(String suffix) {
    return new StepId(name + suffix, use);
  }

  StepId plus(int uses) {
    return new StepId(name, use + uses);
  }

  @Override
  public String toString() {
    return "\"" + name + "\"" + (use == 1 ? "" : " (use " + use + ")");
  }
}
