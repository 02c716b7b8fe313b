package io.scheduleddb.cli.terminal;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;

/// Builds JSON values from the events of a YAML parser. It records line numbers, resolves aliases
/// and merge keys, and rejects what JSON can't represent.
final class YamlSourceParser {
  private static final String STANDARD_TAGS = "tag:yaml.org,2002:";
  private static final String MERGE_KEY = "<<";

  /// How many characters aliases may add to a file. A few nested aliases can otherwise expand to
  /// gigabytes.
  private static final long MAX_ALIASED_CHARACTERS = 32L << 20;

  /// Each value counts toward the alias limit with the length of its text plus this many
  /// characters.
  private static final int VALUE_OVERHEAD = 8;

  /// @param characters the size of the value with its aliases expanded
  private record Anchored(SourceValue value, long characters) {}

  /// Where a value is in its document.
  private record Context(int depth, boolean inList, boolean inPayload) {}

  private final Iterator<Event> events;
  private final String file;
  private final Map<String, Anchored> anchors = new HashMap<>();
  private long characters;
  private long aliasedCharacters;

  YamlSourceParser(Iterator<Event> events, String file) {
    this.events = events;
    this.file = file;
  }

  /// Returns the documents that aren't empty.
  List<SourceValue> documents() {
    List<SourceValue> documents = new ArrayList<>();
    while (events.hasNext()) {
      if (events.next() instanceof NodeEvent root) {
        anchors.clear();
        SourceValue document = value(root, new Context(0, false, false));
        if (!document.isNull()) {
          documents.add(document);
        }
      }
    }
    return documents;
  }

  private SourceValue value(NodeEvent event, Context context) {
    if (event instanceof AliasEvent alias) {
      return alias(alias);
    }
    long before = characters;
    characters += VALUE_OVERHEAD;
    SourceValue value =
        switch (event) {
          case ScalarEvent scalar -> new SourceValue(scalar(scalar, context), file, line(event));
          case CollectionStartEvent start when start.getEventId() == Event.ID.SequenceStart ->
              list(start, context);
          default -> mapping((CollectionStartEvent) event, context);
        };
    event
        .getAnchor()
        .ifPresent(name -> anchors.put(name.getValue(), new Anchored(value, characters - before)));
    return value;
  }

  private SourceValue alias(AliasEvent alias) {
    String name = alias.getAlias().getValue();
    Anchored anchored = anchors.get(name);
    if (anchored == null) {
      throw error(
          alias,
          "*%s is not an alias of an earlier value. %s".formatted(name, YamlHints.quote('*')));
    }
    characters += anchored.characters();
    aliasedCharacters += anchored.characters();
    if (aliasedCharacters > MAX_ALIASED_CHARACTERS) {
      throw error(
          alias, "aliases expand the file by more than " + (MAX_ALIASED_CHARACTERS >> 20) + " MiB");
    }
    return anchored.value().onLine(line(alias));
  }

  private JsonValue scalar(ScalarEvent scalar, Context context) {
    String text = scalar.getValue();
    characters += text.length();
    String tag = tag(scalar, scalar.getTag(), "str", "int", "float", "bool", "null");
    if (tag.equals("str") || (tag.isEmpty() && !scalar.isPlain())) {
      return JsonDocuments.JSON.createValue(text);
    }
    if (text.isEmpty() && tag.isEmpty() && scalar.getAnchor().isPresent()) {
      throw error(scalar, "the anchor has no value. " + YamlHints.quote('&'));
    }
    // A value such as 01234 is ambiguous only in a payload. Every other field has a type, which
    // tells the server whether the value is a number or a string.
    if (context.inPayload() && YamlScalars.isNonJsonNumber(text)) {
      throw error(
          scalar,
          text
              + " is not a JSON number. Put it in quotes to send it as a string, or write it as a"
              + " decimal number without leading zeros or a plus sign");
    }
    return YamlScalars.value(text);
  }

  private SourceValue list(CollectionStartEvent start, Context context) {
    tag(start, start.getTag(), "seq");
    SourceBuilder items = new SourceBuilder(file, line(start), context.depth());
    Context inner = new Context(context.depth() + 1, true, context.inPayload());
    while (events.next() instanceof NodeEvent item) {
      items.add(value(item, inner));
    }
    return items.list();
  }

  private SourceValue mapping(CollectionStartEvent start, Context context) {
    tag(start, start.getTag(), "map");
    SourceBuilder members = new SourceBuilder(file, line(start), context.depth());
    String hint = context.inList() ? ". If this line starts another list item, add a dash" : "";
    List<SourceValue> merged = new ArrayList<>();
    while (events.next() instanceof NodeEvent keyEvent) {
      if (!(keyEvent instanceof ScalarEvent key)) {
        throw error(keyEvent, "a key must be a string. " + YamlHints.quote('{'));
      }
      String name = key.getValue();
      tag(key, key.getTag(), "str", "int", "float", "bool", "null", "merge");
      characters += name.length();
      boolean inPayload = context.inPayload() || name.equals("payload");
      Context inner = new Context(context.depth() + 1, false, inPayload);
      SourceValue member = value((NodeEvent) events.next(), inner).onLine(line(key));
      if (name.equals(MERGE_KEY) && key.isPlain()) {
        merged.addAll(member.items());
      } else {
        members.put(name, member, hint);
      }
    }
    for (SourceValue defaults : merged) {
      JsonObject object = defaults.object("the value of " + MERGE_KEY);
      object.keySet().forEach(name -> members.putIfAbsent(name, defaults.member(name)));
    }
    return members.object();
  }

  /// Returns the name of a standard tag, or an empty string if there is no tag.
  private String tag(Event event, Optional<String> tag, String... allowed) {
    if (tag.isEmpty()) {
      return "";
    }
    for (String name : allowed) {
      if (tag.get().equals(STANDARD_TAGS + name)) {
        return name;
      }
    }
    String written = tag.get().replace(STANDARD_TAGS, "!!");
    throw error(
        event, "the tag %s is not supported here. %s".formatted(written, YamlHints.quote('!')));
  }

  private static int line(Event event) {
    return event.getStartMark().map(mark -> mark.getLine() + 1).orElse(1);
  }

  private CliException error(Event event, String message) {
    return CliException.badData(SourceValue.position(file, line(event)) + ": " + message);
  }
}
