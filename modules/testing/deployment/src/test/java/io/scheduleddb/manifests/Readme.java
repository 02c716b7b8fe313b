package io.scheduleddb.manifests;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The testable parts of the Kubernetes manual: `k8s/README.md` and the pages next to it.
record Readme(Map<String, String> pages) {
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w*)(?: (\\w+))?\\n(.*?)^```$");

  /// A code block.
  ///
  /// @param page the name of its file
  /// @param language its language, or empty if it has none
  /// @param where "here" or "cluster", or null if unspecified
  record Block(String page, String language, @Nullable String where, String text) {
    @Override
    public String toString() {
      return text.lines().findFirst().orElse("") + " ...";
    }
  }

  static Readme read() {
    try (Stream<Path> files = Files.list(Kustomize.K8S)) {
      Map<String, String> pages = new TreeMap<>();
      for (Path page : files.filter(each -> each.toString().endsWith(".md")).toList()) {
        pages.put(page.getFileName().toString(), Files.readString(page));
      }
      return new Readme(pages);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  String text() {
    return String.join("", pages.values());
  }

  List<Block> blocks() {
    return pages.keySet().stream().flatMap(this::blocksOf).toList();
  }

  private Stream<Block> blocksOf(String page) {
    Matcher matcher = BLOCK.matcher(pages.get(page));
    return matcher.results().map(m -> new Block(page, m.group(1), m.group(2), m.group(3)));
  }

  Stream<Block> shell(String where) {
    return blocks().stream().filter(each -> where.equals(each.where()));
  }

  /// Returns the cells of the row that starts with `title`.
  List<String> row(String title) {
    return text()
        .lines()
        .filter(line -> line.startsWith("| " + title + " |"))
        .flatMap(line -> Stream.of(line.substring(1).split("\\|")).map(Readme::plain).skip(1))
        .toList();
  }

  private static String plain(String cell) {
    return cell.strip().replace("`", "");
  }
}
