package io.scheduleddb.cli.importer.source;

import io.scheduleddb.cli.terminal.JsonDocuments;
import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/// Renames the parameters of a universal target for the AWS CLI. EventBridge Scheduler capitalizes
/// only the first letter of each word, as in `DbInstanceIdentifier`. The AWS CLI requires the
/// spelling of the service's own API, as in `DBInstanceIdentifier`.
final class AwsParameters {
  /// The parameters with an uppercase acronym in the operations that are commonly scheduled, such
  /// as stopping, resizing or backing up a database.
  private static final List<String> NAMES_WITH_ACRONYMS =
      List.of(
          "DBClusterIdentifier",
          "DBClusterInstanceClass",
          "DBClusterParameterGroupName",
          "DBClusterSnapshotIdentifier",
          "DBInstanceClass",
          "DBInstanceIdentifier",
          "DBParameterGroupName",
          "DBSnapshotIdentifier",
          "DBSubnetGroupName",
          "FinalDBSnapshotIdentifier",
          "MultiAZ",
          "SourceDBClusterSnapshotIdentifier",
          "SourceDBSnapshotIdentifier",
          "TargetDBClusterSnapshotIdentifier",
          "TargetDBSnapshotIdentifier",
          "enableECSManagedTags");

  /// The parameters that are maps. Their keys are the user's data, so they aren't renamed.
  private static final Set<String> MAPS =
      Set.of("Parameters", "Tags", "Options", "Labels", "Annotations");

  private AwsParameters() {}

  /// Returns a target's input with the parameter names that the AWS CLI expects.
  static String forCli(String arn, String input) {
    boolean lowercase = arn.matches(".*:aws-sdk:(batch|ecs):.*");
    if (!lowercase && !arn.contains(":aws-sdk:rds:")) {
      return input;
    }
    JsonValue parameters = JsonDocuments.read(input, "Target.Input");
    return JsonDocuments.compact(
        renamed(parameters, name -> withAcronyms(lowercase ? lowercase(name) : name)));
  }

  /// Returns a parameter's name with its first letter in lowercase.
  static String lowercase(String name) {
    return name.isEmpty() ? name : Character.toLowerCase(name.charAt(0)) + name.substring(1);
  }

  private static String withAcronyms(String name) {
    return NAMES_WITH_ACRONYMS.stream().filter(name::equalsIgnoreCase).findFirst().orElse(name);
  }

  private static JsonValue renamed(JsonValue value, UnaryOperator<String> rename) {
    if (value instanceof JsonArray array) {
      JsonArrayBuilder items = JsonDocuments.JSON.createArrayBuilder();
      array.forEach(item -> items.add(renamed(item, rename)));
      return items.build();
    }
    if (!(value instanceof JsonObject object)) {
      return value;
    }
    JsonObjectBuilder members = JsonDocuments.JSON.createObjectBuilder();
    object.forEach((name, member) ->
        members.add(
            rename.apply(name),
            MAPS.contains(name) && member instanceof JsonObject
                ? member
                : renamed(member, rename)));
    return members.build();
  }
}
