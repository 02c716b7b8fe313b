package io.scheduleddb.cli.importer.source;

import io.scheduleddb.cli.importer.entry.SourceFields;
import io.scheduleddb.cli.importer.shell.ShellWords;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Builds the AWS CLI command that invokes an EventBridge target. The command reads the target's
/// input from standard input.
final class AwsCommands {
  private static final Pattern ARN =
      Pattern.compile("arn:(aws[a-z-]*):([a-z0-9]+):([a-z0-9-]*):(\\d*):([\\w:./$-]+)");

  private static final Pattern UNIVERSAL =
      Pattern.compile("aws-sdk:([a-z0-9]+):([a-z][A-Za-z0-9]*)");

  /// The services whose name and parameter names are the same in EventBridge and in the AWS CLI.
  private static final Set<String> UNIVERSAL_SERVICES =
      Set.of(
          "autoscaling",
          "ec2",
          "elasticache",
          "glue",
          "rds",
          "redshift",
          "sagemaker",
          "sns",
          "sqs",
          "ssm");

  /// The services whose parameters start with a lowercase letter in the AWS CLI only.
  private static final Set<String> LOWERCASE_SERVICES = Set.of("batch", "ecs");

  /// The parameters of those services whose keys are data.
  private static final Set<String> MAPS =
      Set.of("Parameters", "Tags", "Options", "Labels", "Annotations");

  private static final String INPUT = " \"$(cat)\"";

  private AwsCommands() {}

  /// @throws CliException if the target's service isn't supported
  static String of(SourceFields target) {
    String arn = target.required("Arn");
    Matcher parts = ARN.matcher(arn);
    if (!parts.matches()) {
      throw target.invalid("Arn", "an ARN");
    }
    String quoted = ShellWords.quote(arn);
    String region = parts.group(3).isEmpty() ? "" : " --region " + parts.group(3);
    return switch (parts.group(2)) {
      // EventBridge invokes functions asynchronously.
      case "lambda" ->
          "aws lambda invoke"
              + region
              + " --function-name "
              + quoted
              + " --invocation-type Event --cli-binary-format raw-in-base64-out --payload"
              + INPUT
              + " /dev/null";
      case "states" ->
          "aws stepfunctions start-execution"
              + region
              + " --state-machine-arn "
              + quoted
              + " --input"
              + INPUT;
      case "sns" -> "aws sns publish" + region + " --topic-arn " + quoted + " --message" + INPUT;
      case "sqs" ->
          "aws sqs send-message" + region + queue(parts, target) + " --message-body" + INPUT;
      case "ecs" ->
          "aws ecs run-task"
              + region
              + " --cli-input-json "
              + ShellWords.quote(
                  JsonDocuments.compact(EcsTask.request(arn, target.object("EcsParameters"))))
              + " --overrides"
              + INPUT;
      case "scheduler" -> universal(parts.group(5), arn);
      default -> throw unsupported(arn);
    };
  }

  private static String queue(Matcher arn, SourceFields target) {
    String domain = arn.group(1).equals("aws-cn") ? "amazonaws.com.cn" : "amazonaws.com";
    String url =
        "https://sqs.%s.%s/%s/%s".formatted(arn.group(3), domain, arn.group(4), arn.group(5));
    String options = " --queue-url " + ShellWords.quote(url);
    if (!url.endsWith(".fifo")) {
      return options;
    }
    String group = target.object("SqsParameters").required("MessageGroupId");
    return options + " --message-group-id " + ShellWords.quote(group);
  }

  /// Converts a universal target, such as `aws-sdk:rds:stopDBInstance`.
  private static String universal(String resource, String arn) {
    Matcher parts = UNIVERSAL.matcher(resource);
    if (!parts.matches()
        || !(UNIVERSAL_SERVICES.contains(parts.group(1))
            || LOWERCASE_SERVICES.contains(parts.group(1)))) {
      throw unsupported(arn);
    }
    String operation =
        parts.group(2).replaceAll("(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])", "-");
    return "aws "
        + parts.group(1)
        + " "
        + operation.toLowerCase(Locale.ROOT)
        + " --cli-input-json"
        + INPUT;
  }

  /// Returns a target's input as its command expects it.
  static String input(String arn, String input) {
    if (LOWERCASE_SERVICES.stream()
        .noneMatch(service -> arn.contains(":aws-sdk:" + service + ":"))) {
      return input;
    }
    return JsonDocuments.compact(withLowercaseNames(JsonDocuments.read(input, "Target.Input")));
  }

  private static JsonValue withLowercaseNames(JsonValue value) {
    if (value instanceof JsonArray array) {
      JsonArrayBuilder items = JsonDocuments.JSON.createArrayBuilder();
      array.forEach(item -> items.add(withLowercaseNames(item)));
      return items.build();
    }
    if (!(value instanceof JsonObject object)) {
      return value;
    }
    JsonObjectBuilder members = JsonDocuments.JSON.createObjectBuilder();
    object.forEach((name, member) ->
        members.add(
            lowercase(name),
            MAPS.contains(name) && member instanceof JsonObject
                ? member
                : withLowercaseNames(member)));
    return members.build();
  }

  /// Returns a parameter's name with its first letter in lowercase.
  static String lowercase(String name) {
    return name.isEmpty() ? name : Character.toLowerCase(name.charAt(0)) + name.substring(1);
  }

  private static CliException unsupported(String arn) {
    return CliException.badData(
        "its target " + arn + " is not supported; pass --url to call a URL instead");
  }
}
