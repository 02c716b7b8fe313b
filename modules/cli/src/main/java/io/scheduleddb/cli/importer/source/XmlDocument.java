package io.scheduleddb.cli.importer.source;

import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/// Reads XML as JSON, so that its fields are tracked like any others. An element becomes its text
/// or an object, a repeated element a list, and an attribute a field that starts with `@`. Nothing
/// outside the input is loaded.
final class XmlDocument {
  private static final int MAX_DEPTH = 50;

  private XmlDocument() {}

  /// Returns an object whose only field is the root element.
  ///
  /// @throws CliException if the text is not well-formed
  static JsonObject read(String text) {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    try {
      XMLStreamReader reader = factory.createXMLStreamReader(new StringReader(text.stripLeading()));
      return content(reader, new LinkedHashMap<>(), 0).asJsonObject();
    } catch (XMLStreamException e) {
      String reason = String.valueOf(e.getMessage()).replaceFirst("(?s).*Message: ", "");
      String line = e.getLocation() == null ? "" : ", line " + e.getLocation().getLineNumber();
      throw CliException.badData("the input" + line + ": invalid XML: " + reason);
    }
  }

  /// Reads up to the end of the current element or of the document.
  private static JsonValue content(
      XMLStreamReader reader, Map<String, List<JsonValue>> fields, int depth)
      throws XMLStreamException {
    if (depth > MAX_DEPTH) {
      throw new XMLStreamException("it is nested more than " + MAX_DEPTH + " levels deep");
    }
    StringBuilder text = new StringBuilder();
    while (reader.hasNext() && reader.next() != XMLStreamConstants.END_ELEMENT) {
      if (reader.isStartElement()) {
        String name = reader.getLocalName();
        JsonValue child = content(reader, attributes(reader), depth + 1);
        fields.computeIfAbsent(name, _ -> new ArrayList<>()).add(child);
      } else if (reader.isCharacters() || reader.getEventType() == XMLStreamConstants.CDATA) {
        text.append(reader.getText());
      }
    }
    JsonValue value = JsonDocuments.JSON.createValue(text.toString().strip());
    if (fields.isEmpty()) {
      return value;
    }
    JsonObjectBuilder object = JsonDocuments.JSON.createObjectBuilder();
    fields.forEach((name, values) -> {
      JsonArrayBuilder list = JsonDocuments.JSON.createArrayBuilder();
      values.forEach(list::add);
      object.add(name, values.size() == 1 ? values.getFirst() : list.build());
    });
    return (text.toString().isBlank() ? object : object.add("#text", value)).build();
  }

  private static Map<String, List<JsonValue>> attributes(XMLStreamReader reader) {
    Map<String, List<JsonValue>> attributes = new LinkedHashMap<>();
    for (int i = 0; i < reader.getAttributeCount(); i++) {
      attributes.put(
          "@" + reader.getAttributeLocalName(i),
          List.of(JsonDocuments.JSON.createValue(reader.getAttributeValue(i))));
    }
    return attributes;
  }
}
