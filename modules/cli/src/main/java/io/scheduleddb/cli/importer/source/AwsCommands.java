package io.scheduleddb.cli.importer.source;

import io.scheduleddb.cli.importer.entry.SourceFields;
import io.scheduleddb.cli.importer.shell.ShellWords;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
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

  /// The supported services. Each has the same name in EventBridge and in the AWS CLI.
  private static final Set<String> UNIVERSAL_SERVICES =
      Set.of(
          "autoscaling",
          "batch",
          "ec2",
          "ecs",
          "elasticache",
          "glue",
          "rds",
          "redshift",
          "sagemaker",
          "sns",
          "sqs",
          "ssm");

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
    if (!parts.matches() || !UNIVERSAL_SERVICES.contains(parts.group(1))) {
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

  private static CliException unsupported(String arn) {
    return CliException.badData(
        "its target " + arn + " is not supported; pass --url to call a URL instead");
  }
}
