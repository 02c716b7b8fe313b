package io.scheduleddb.cli.importer;

import static io.scheduleddb.cli.importer.Imports.assertCommand;
import static io.scheduleddb.cli.importer.Imports.assertJob;
import static io.scheduleddb.cli.importer.Imports.assertMentions;
import static io.scheduleddb.cli.importer.Imports.assertSkipped;
import static io.scheduleddb.cli.importer.Imports.ids;
import static io.scheduleddb.cli.importer.Imports.only;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.cli.importer.entry.ImportResult;
import io.scheduleddb.cli.importer.entry.ImportedJob;
import io.scheduleddb.cli.importer.source.EventBridgeImporter;
import io.scheduleddb.cli.terminal.CliException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EventBridgeImporterTest {
  private static final String LAMBDA = "arn:aws:lambda:eu-west-1:111122223333:function:close";

  private static final String RULE =
      """
      {"Name": "nightly", "ScheduleExpression": "rate(2 days)", "State": "ENABLED",
       "EventBusName": "default"}
      """;

  private static ImportResult read(String text) {
    return Imports.run(result -> new EventBridgeImporter("", result).read(text));
  }

  private static String schedule(String expression, String arn, String more) {
    return """
    {"Name": "close", "ScheduleExpression": "%s", "State": "ENABLED",
     "ScheduleExpressionTimezone": "Europe/Rome",
     "FlexibleTimeWindow": {"Mode": "FLEXIBLE", "MaximumWindowInMinutes": 15},
     "Target": {"Arn": "%s" %s}}
    """
        .formatted(expression, arn, more);
  }

  @Test
  void aScheduleKeepsItsTimesRetriesAndInput() {
    String more =
        """
        , "Input": "at <aws.scheduler.scheduled-time>", "DeadLetterConfig": {"Arn": "a"},
        "RetryPolicy": {"MaximumRetryAttempts": 2, "MaximumEventAgeInSeconds": 3600}
        """;
    ImportedJob job = only(read(schedule("cron(0 7 ? * MON-FRI *)", LAMBDA, more)));
    assertJob(
        """
        {cron_expression: '0 0 7 ? * MON-FRI *', cron_dialect: quartz, time_zone: Europe/Rome,
         dst_gap: skip, jitter: 15m, retry: {max_attempts: 3, max_age: 1h}}
        """,
        job);
    assertCommand("placeholders: {<aws.scheduler.scheduled-time>: SCHEDULED_TIME}", job);
    assertTrue(
        job.command().getString("run").contains("--region eu-west-1 --function-name " + LAMBDA));
    assertMentions("Target.DeadLetterConfig is not imported", job.notes());
  }

  @Test
  void aOneTimeScheduleIsImportedOnlyBeforeItsTime() {
    assertJob(
        "timestamp: '2030-01-01T08:00:00Z'",
        only(read(schedule("at(2030-01-01T09:00:00)", LAMBDA, ""))));
    assertSkipped("is in the past", read(schedule("at(2024-01-01T09:00:00)", LAMBDA, "")));
  }

  @Test
  void aFifoQueueGetsItsMessageGroup() {
    String more = ", \"SqsParameters\": {\"MessageGroupId\": \"a b\"}";
    ImportedJob job =
        only(read(schedule("rate(1 hour)", "arn:aws:sqs:eu-west-1:111122223333:q.fifo", more)));
    assertTrue(
        job.command().getString("run").contains("/111122223333/q.fifo --message-group-id 'a b'"));
  }

  @Test
  void aUniversalTargetBecomesItsCliCommand() {
    String sdk = "arn:aws:scheduler:::aws-sdk:";
    assertCommand(
        "run: aws rds stop-db-instance --cli-input-json \"$(cat)\"",
        only(read(schedule("rate(1 day)", sdk + "rds:stopDBInstance", ""))));
    String input =
        ", \"Input\": \"{\\\"JobName\\\": \\\"A\\\", \\\"Parameters\\\": {\\\"B\\\": \\\"c\\\"}}\"";
    assertCommand(
        "input: '{\"jobName\":\"A\",\"parameters\":{\"B\":\"c\"}}'",
        only(read(schedule("rate(1 day)", sdk + "batch:submitJob", input))));
    assertSkipped("is not supported", read(schedule("rate(1 day)", sdk + "iam:deleteUser", "")));
    assertSkipped("must be an ARN", read(schedule("rate(1 day)", LAMBDA + "; true", "")));
  }

  @Test
  void aRuleGetsOneJobForEachOfTheTargetsThatFollowIt() {
    String targets =
        "{\"Targets\": [{\"Id\": \"a\", \"Arn\": \"%1$s\"}, {\"Id\": \"b\", \"Arn\": \"%1$s\"}]}"
            .formatted(LAMBDA);
    ImportResult result = read(RULE + targets + schedule("rate(1 hour)", LAMBDA, ""));
    assertEquals(List.of("nightly.a", "nightly.b", "close"), ids(result));
    assertJob("interval: 48h", result.jobs().getFirst());
    assertTrue(result.jobs().getFirst().command().getString("input").contains("Scheduled Event"));
  }

  @Test
  void aListOfRulesNeedsAUrl() {
    String list = "{\"Rules\": [" + RULE + ", {\"Name\": \"e\", \"EventPattern\": \"{}\"}]}";
    assertSkipped("list-targets-by-rule", read(list));
    ImportResult result =
        Imports.run(each -> new EventBridgeImporter("http://app/{job}", each).read(list));
    assertJob("webhook_url: http://app/nightly", only(result));
    assertMentions(
        "NextToken", read("{\"Rules\": [" + RULE + "], \"NextToken\": \"t\"}").skipped());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"Schedules\": [{\"Name\": \"nightly\", \"Target\": {\"Arn\": \"a\"}}]}",
        "Resources:\n  A: !GetAtt B.Arn",
        "SCHEDULES\tnightly\tENABLED"
      })
  void inputWithoutExpressionsIsRejected(String text) {
    assertTrue(assertThrows(CliException.class, () -> read(text)).text().contains("get-schedule"));
  }

  @Test
  void anEcsTargetRunsItsTask() {
    String cluster = "arn:aws:ecs:eu-west-1:111122223333:cluster/main";
    String more =
        """
        , "EcsParameters": {"TaskDefinitionArn": "close:3", "EnableECSManagedTags": true,
          "CapacityProviderStrategy": [{"capacityProvider": "FARGATE_SPOT", "weight": 2}],
          "Tags": [{"Key": "team", "Value": "a"}], "Future": 1, "NetworkConfiguration":
          {"awsvpcConfiguration": {"Subnets": ["subnet-1"], "AssignPublicIp": "ENABLED"}}}
        """;
    ImportedJob job = only(read(schedule("rate(1 hour)", cluster, more)));
    assertEquals(
        """
        aws ecs run-task --region eu-west-1 --cli-input-json '{"cluster":"%s",\
        "taskDefinition":"close:3","count":1,"enableECSManagedTags":true,\
        "capacityProviderStrategy":[{"capacityProvider":"FARGATE_SPOT","weight":2}],\
        "tags":[{"key":"team","value":"a"}],"networkConfiguration":{"awsvpcConfiguration":\
        {"assignPublicIp":"ENABLED","subnets":["subnet-1"]}}}' --overrides "$(cat)"\
        """
            .formatted(cluster),
        job.command().getString("run"));
    assertCommand("input: '{}'", job);
    assertMentions("Target.EcsParameters.Future is not imported", job.notes());
    assertSkipped("TaskDefinitionArn is missing", read(schedule("rate(1 hour)", cluster, "")));
  }

  @Test
  void aScheduleWithoutATargetIsNotMistakenForARule() {
    String text =
        "{Name: close, ScheduleExpression: rate(1 hour), FlexibleTimeWindow: {Mode: 'OFF'}}";
    assertSkipped("schedule close skipped: Target.Arn is missing", read(text));
  }

  @Test
  void concatenatedFilesMayEachHaveAByteOrderMark() {
    String first = schedule("rate(1 hour)", LAMBDA, "");
    ImportResult result = read(first + "\uFEFF" + first.replace("\"close\"", "\"open\""));
    assertEquals(List.of("close", "open"), ids(result));
  }

  @Test
  void acronymsInParameterNamesAreSpelledAsTheCliRequires() {
    String sdk = "arn:aws:scheduler:::aws-sdk:";
    String input = ", \"Input\": \"{\\\"%s\\\": \\\"DbName\\\"}\"";
    ImportResult result =
        read(
            schedule(
                "rate(1 day)",
                sdk + "rds:stopDBInstance",
                input.formatted("DbInstanceIdentifier")));
    assertCommand("input: '{\"DBInstanceIdentifier\":\"DbName\"}'", only(result));
    assertMentions("check the input of each command", result.notes());
    assertCommand(
        "input: '{\"enableECSManagedTags\":\"DbName\"}'",
        only(
            read(
                schedule(
                    "rate(1 day)", sdk + "ecs:runTask", input.formatted("EnableEcsManagedTags")))));
  }
}
