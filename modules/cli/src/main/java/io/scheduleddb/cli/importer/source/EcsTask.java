package io.scheduleddb.cli.importer.source;

import io.scheduleddb.cli.importer.entry.SourceFields;
import io.scheduleddb.cli.terminal.JsonDocuments;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.Set;

/// Converts the `EcsParameters` of an EventBridge target to a request for `aws ecs run-task`.
final class EcsTask {
  private static final Set<String> NUMBERS = Set.of("base", "weight");

  private EcsTask() {}

  static JsonObject request(String cluster, SourceFields parameters) {
    JsonObjectBuilder request =
        members(
                parameters,
                "LaunchType",
                "PlatformVersion",
                "Group",
                "PropagateTags",
                "ReferenceId")
            .add("cluster", cluster)
            .add("taskDefinition", parameters.required("TaskDefinitionArn"))
            .add("count", parameters.count("TaskCount", 1));
    for (String flag : List.of("EnableECSManagedTags", "EnableExecuteCommand")) {
      if (parameters.has(flag)) {
        request.add(AwsParameters.lowercase(flag), parameters.flag(flag));
      }
    }
    addList(request, parameters, "CapacityProviderStrategy", "capacityProvider", "base", "weight");
    addList(request, parameters, "PlacementConstraints", "type", "expression");
    addList(request, parameters, "PlacementStrategy", "type", "field");
    addList(request, parameters, "Tags", "key", "value");
    SourceFields network = parameters.object("NetworkConfiguration");
    if (network.has("awsvpcConfiguration")) {
      request.add(
          "networkConfiguration",
          JsonDocuments.JSON
              .createObjectBuilder()
              .add("awsvpcConfiguration", vpc(network.object("awsvpcConfiguration"))));
    }
    return request.build();
  }

  private static JsonObjectBuilder vpc(SourceFields source) {
    JsonObjectBuilder vpc = members(source, "AssignPublicIp");
    for (String name : List.of("Subnets", "SecurityGroups")) {
      if (source.has(name)) {
        vpc.add(
            AwsParameters.lowercase(name),
            JsonDocuments.JSON.createArrayBuilder(source.texts(name)));
      }
    }
    return vpc;
  }

  private static void addList(
      JsonObjectBuilder request, SourceFields parameters, String name, String... fields) {
    if (parameters.has(name)) {
      JsonArrayBuilder list = JsonDocuments.JSON.createArrayBuilder();
      parameters.objects(name).forEach(item -> list.add(members(item, fields)));
      request.add(AwsParameters.lowercase(name), list);
    }
  }

  /// Copies those of the named scalars that are present.
  private static JsonObjectBuilder members(SourceFields source, String... names) {
    JsonObjectBuilder members = JsonDocuments.JSON.createObjectBuilder();
    for (String name : names) {
      if (source.has(name) && NUMBERS.contains(name)) {
        members.add(name, source.count(name, 0));
      } else if (source.has(name)) {
        members.add(AwsParameters.lowercase(name), source.text(name));
      }
    }
    return members;
  }
}
