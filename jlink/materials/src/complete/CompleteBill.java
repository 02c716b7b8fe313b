import jakarta.json.Json;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonReader;
import jakarta.json.JsonString;
import jakarta.json.JsonWriter;
import jakarta.json.stream.JsonGenerator;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// Adds what Maven's dependency graph lacks to a CycloneDX file: the libraries inside other jars,
/// SQLite, and the Java runtime. Runs on the JDK that links the image, with the listed jars on the
/// class path. The arguments are the input and output files.
final class CompleteBill {
  /// This jar's Maven descriptors omit gRPC and Protobuf, but its dependency report has them.
  private static final String RATIS = "ratis-thirdparty-misc";

  private static final Pattern REPORTED =
      Pattern.compile("([\\w.-]+):([\\w.-]+):(?:jar|bundle):([\\w.-]+)");

  /// The entries of that report that the image lacks, because Ratis doesn't shade them or
  /// `jlink/ratis` drops or replaces them. A new entry is listed until it is added here.
  private static final Pattern NOT_LINKED =
      Pattern.compile(
          "(io\\.netty|io\\.dropwizard\\.metrics|org\\.slf4j|org\\.jspecify):.*"
              + "|.*(annotations|jsr305|listenablefuture|protobuf-java-util|common-protos):.*");

  /// The PostgreSQL driver names the libraries that it shades only in these directories.
  private static final Pattern LICENSE =
      Pattern.compile("META-INF/licenses/([^/]+)/([^/]+)-([\\d.]+)/");

  private final Map<String, JsonObject> components = new LinkedHashMap<>();
  private final Map<String, Set<String>> dependencies = new TreeMap<>();

  void main(String[] arguments) throws IOException {
    JsonObject bill;
    try (JsonReader in = Json.createReader(Files.newBufferedReader(Path.of(arguments[0])))) {
      bill = in.readObject();
    }
    List<JsonObject> declared = bill.getJsonArray("components").getValuesAs(JsonObject.class);
    declared.forEach(each -> components.put(each.getString("bom-ref"), each));
    for (JsonObject each : bill.getJsonArray("dependencies").getValuesAs(JsonObject.class)) {
      dependenciesOf(each.getString("ref"))
          .addAll(each.getJsonArray("dependsOn").getValuesAs(JsonString::getString));
    }
    for (JsonObject each : declared) {
      if (!each.getString("group").equals("io.scheduleddb")
          && each.getString("purl").endsWith("type=jar")) {
        addContents(each);
      }
    }
    addRuntime(bill.getJsonObject("metadata").getJsonObject("component"));
    write(bill, Path.of(arguments[1]));
  }

  private void addContents(JsonObject library) throws IOException {
    String name = library.getString("name");
    String version = library.getString("version");
    try (ZipFile jar = new ZipFile(onClassPath(name + "-" + version + ".jar"))) {
      if (name.equals(RATIS)) {
        addReported(library, jar);
      } else {
        addDescribed(library, jar);
      }
    }
    if (name.equals("sqlite-jdbc")) {
      // The driver's version is SQLite's, followed by one more number.
      String sqlite = version.substring(0, version.lastIndexOf('.'));
      add(library, generic("library", "sqlite", "sqlite", sqlite));
    }
  }

  private static File onClassPath(String name) {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(File::new)
        .filter(file -> file.getName().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException(name + " is not on the class path"));
  }

  private void addReported(JsonObject library, ZipFile jar) throws IOException {
    byte[] report = jar.getInputStream(jar.getEntry("META-INF/DEPENDENCIES")).readAllBytes();
    Matcher entry = REPORTED.matcher(new String(report, StandardCharsets.UTF_8));
    while (entry.find()) {
      if (!NOT_LINKED.matcher(entry.group()).matches()) {
        add(library, shaded(entry.group(1), entry.group(2), entry.group(3)));
      }
    }
  }

  private void addDescribed(JsonObject library, ZipFile jar) throws IOException {
    for (ZipEntry entry : Collections.list(jar.entries())) {
      Matcher license = LICENSE.matcher(entry.getName());
      if (license.matches()) {
        add(library, shaded(license.group(1), license.group(2), license.group(3)));
      } else if (entry.getName().matches("META-INF/maven/.*/pom\\.properties")) {
        Properties pom = new Properties();
        pom.load(jar.getInputStream(entry));
        String name = pom.getProperty("artifactId");
        if (!name.equals(library.getString("name"))) {
          add(library, shaded(pom.getProperty("groupId"), name, pom.getProperty("version")));
        }
      }
    }
  }

  private void addRuntime(JsonObject application) {
    add(
        application,
        generic("platform", "oracle", "openjdk", System.getProperty("java.version"))
            .add("publisher", System.getProperty("java.vendor"))
            .add("description", "Java runtime " + Runtime.version() + "; not in the portable jar"));
  }

  private static JsonObjectBuilder shaded(String group, String name, String version) {
    String purl = "pkg:maven/%s/%s@%s?type=jar".formatted(group, name, version);
    return component("library", name, version, purl).add("group", group);
  }

  /// Describes software without Maven coordinates, which scanners look up by its CPE name.
  private static JsonObjectBuilder generic(
      String type, String vendor, String name, String version) {
    return component(type, name, version, "pkg:generic/%s@%s".formatted(name, version))
        .add("cpe", "cpe:2.3:a:%s:%s:%s:*:*:*:*:*:*:*".formatted(vendor, name, version));
  }

  private static JsonObjectBuilder component(
      String type, String name, String version, String purl) {
    return Json.createObjectBuilder()
        .add("type", type)
        .add("bom-ref", purl)
        .add("name", name)
        .add("version", version)
        .add("purl", purl);
  }

  private void add(JsonObject container, JsonObjectBuilder contained) {
    JsonObject component = contained.build();
    components.putIfAbsent(component.getString("bom-ref"), component);
    dependenciesOf(container.getString("bom-ref")).add(component.getString("bom-ref"));
  }

  private Set<String> dependenciesOf(String reference) {
    return dependencies.computeIfAbsent(reference, _ -> new TreeSet<>());
  }

  private void write(JsonObject bill, Path file) throws IOException {
    JsonArrayBuilder graph = Json.createArrayBuilder();
    dependencies.forEach((reference, targets) ->
        graph.add(
            Json.createObjectBuilder()
                .add("ref", reference)
                .add("dependsOn", Json.createArrayBuilder(targets))));
    Files.createDirectories(file.getParent());
    try (JsonWriter out =
        Json.createWriterFactory(Map.of(JsonGenerator.PRETTY_PRINTING, true))
            .createWriter(Files.newBufferedWriter(file))) {
      out.write(
          Json.createObjectBuilder(bill)
              .add("components", Json.createArrayBuilder(components.values()))
              .add("dependencies", graph)
              .build());
    }
  }
}
