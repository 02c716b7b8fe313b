package io.scheduleddb.cli.importer;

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
import io.scheduleddb.cli.importer.source.QuartzImporter;
import io.scheduleddb.cli.terminal.CliException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QuartzImporterTest {
  private static final String CRON = "CRON_EXPRESSION: '0 0 9 ? * MON-FRI', TIME_ZONE_ID: UTC";

  private static ImportResult read(String text) {
    return Imports.run(result -> QuartzImporter.read(text, "http://app/jobs/{job}", result));
  }

  private static String row(String columns) {
    return "- {TRIGGER_NAME: pay, TRIGGER_GROUP: DEFAULT, JOB_NAME: 'pay #2', " + columns + "}\n";
  }

  private static String xml(String triggers) {
    return """
    <?xml version="1.0"?>
    <job-scheduling-data xmlns="http://www.quartz-scheduler.org/xml/JobSchedulingData" version="2.0">
    	<schedule>
    		<job><name>report</name><job-class>a.Report</job-class><job-data-map>
    			<entry><key>to</key><value>sales</value></entry><entry><key>n</key><value>1</value></entry>
    		</job-data-map></job>
    		%s
    	</schedule>
    </job-scheduling-data>
    """
        .formatted(triggers);
  }

  private static String trigger(String type, String elements) {
    return "<trigger><%1$s><name>%1$s</name><job-name>report</job-name>%2$s</%1$s></trigger>"
        .formatted(type, elements);
  }

  @Test
  void aRowKeepsItsPolicies() {
    ImportedJob job =
        only(
            read(
                row(
                    CRON
                        + ", END_TIME: 0, CALENDAR_NAME: holidays, MISFIRE_INSTR: 2, IS_NONCONCURRENT: '1', JOB_DATA: aced")));
    assertJob(
        """
        {id: pay, cron_expression: '0 0 9 ? * MON-FRI', cron_dialect: quartz, last_date: null,
         misfire_policy: skip, overlap_policy: skip, retry: {max_attempts: 1}, timeout: 1h,
         webhook_url: 'http://app/jobs/pay%20%232'}
        """,
        job);
    assertEquals("holidays", job.calendar());
    assertEquals(List.of("JOB_DATA is not imported"), job.notes());
    assertJob(
        "{overlap_policy: queue, misfire_policy: fire_all}",
        only(read(row(CRON + ", MISFIRE_INSTR: -1, is_nonconcurrent: true"))));
    assertMentions("QRTZ_JOB_DETAILS", read(row(CRON)).notes());
  }

  @Test
  void timesMayBeStringsOrTheTicksOfDotNet() {
    assertJob(
        "{start_date: '2030-01-01T00:00:00Z', last_date: '2030-02-01T00:00:00Z'}",
        only(read(row(CRON + ", START_TIME: '1893456000000', END_TIME: '1896134400000'"))));
    assertJob(
        "start_date: '2024-01-04T21:20:00Z'",
        only(read(row(CRON + ", START_TIME: 638400000000000000"))));
    assertSkipped("Quartz.NET", read(row(CRON.replace("UTC", "W. Europe Standard Time"))));
    assertSkipped("START_TIME must be an integer", read(row(CRON + ", START_TIME: soon")));
  }

  @Test
  void aSimpleTriggerKeepsItsPhaseAndItsRemainingCount() {
    String start = "START_TIME: '1798070300000', REPEAT_INTERVAL: ";
    assertJob(
        "{interval: 90s, anchor: '2026-12-23T23:58:20Z', max_occurrences: 8, last_date: '2026-12-24T00:11:50Z'}",
        only(read(row(start + "90000, REPEAT_COUNT: 9, TIMES_TRIGGERED: 2"))));
    assertJob(
        "{interval: 1500ms, misfire_policy: skip}",
        only(read(row(start + "1500, REPEAT_COUNT: -1"))));
    assertSkipped("every 500ms", read(row(start + "500, REPEAT_COUNT: -1")));
    assertSkipped("is in the past", read(row(start + "0, REPEAT_COUNT: 0")));
    assertSkipped("its state is PAUSED", read(row(CRON + ", TRIGGER_STATE: PAUSED")));
  }

  @Test
  void jobsOfOneNameInTwoGroupsGetDifferentUrls() {
    ImportResult result =
        read(
            row(CRON + ", JOB_GROUP: eu") + row(CRON + ", JOB_GROUP: us").replace("DEFAULT", "us"));
    assertJob("{id: pay, webhook_url: 'http://app/jobs/eu.pay%20%232'}", result.jobs().getFirst());
    assertJob(
        "{id: us.pay, webhook_url: 'http://app/jobs/us.pay%20%232'}", result.jobs().getLast());
  }

  @Test
  void anXmlFileIsReadWithItsJobData() {
    String elements =
        """
        <cron-expression>0 0 2 * * ?</cron-expression><time-zone>PST</time-zone><priority>7</priority>
        <misfire-instruction>MISFIRE_INSTRUCTION_DO_NOTHING</misfire-instruction>
        <job-data-map><entry><key>n</key><value><![CDATA[<2>]]></value></entry></job-data-map>
        """;
    ImportedJob job = only(read(xml(trigger("cron", elements))));
    assertJob(
        """
        {cron_expression: '0 0 2 * * ?', time_zone: America/Los_Angeles, dst_gap: skip,
         misfire_policy: skip, webhook_url: 'http://app/jobs/report', payload: {to: sales, n: <2>}}
        """,
        job);
    assertEquals(List.of("priority is not imported"), job.notes());
  }

  @Test
  void eachXmlTriggerIsImportedOrSkipped() {
    String monthly =
        "<start-time>2027-01-15T09:00:00</start-time><repeat-interval>2</repeat-interval><repeat-interval-unit>MONTH</repeat-interval-unit>";
    ImportResult result =
        read(
            xml(
                trigger("simple", "")
                    + trigger("calendar-interval", monthly)
                    + trigger("other", "")));
    assertEquals(List.of("calendar-interval"), ids(result));
    assertJob(
        "{interval: P2M, anchor: '2027-01-15T15:00:00Z', time_zone: America/Chicago}",
        result.jobs().getFirst());
    assertMentions("when the application starts", result.skipped());
    assertMentions("unknown type <other>", result.skipped());
  }

  @Test
  void theXmlFormatOfQuartzOneIsRead() {
    String cron = trigger("cron", "<cron-expression>0 0 7 ? * MON</cron-expression>");
    ImportedJob job =
        only(
            read(
                "<quartz><job><job-detail><name>report</name></job-detail>"
                    + cron
                    + "</job></quartz>"));
    assertJob("cron_expression: '0 0 7 ? * MON'", job);
    assertEquals(List.of(), job.notes());
  }

  @Test
  void xmlCannotIncludeAFile(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("name.txt"), "included");
    String text =
        "<!DOCTYPE quartz [<!ENTITY x SYSTEM '"
            + file.toUri()
            + "'>]><quartz><job>&x;</job></quartz>";
    assertTrue(assertThrows(CliException.class, () -> read(text)).text().contains("invalid XML"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<beans/>",
        "<quartz><job><trigger name='a'/></job></quartz>",
        "INSERT INTO QRTZ_TRIGGERS VALUES ('a');",
        "TRIGGER_NAME,JOB_NAME\na,b",
        "{\"crons\": [{}]}"
      })
  void otherFormatsAreRejected(String text) {
    assertTrue(
        assertThrows(CliException.class, () -> read(text)).text().contains("FROM QRTZ_TRIGGERS"));
  }

  @Test
  void aRequestForRecoveryIsReported() {
    String file = xml(trigger("cron", "<cron-expression>0 0 9 * * ?</cron-expression>"));
    String recover = file.replace("</job-class>", "</job-class><recover>%s</recover>");
    assertMentions("recovery is not imported", only(read(recover.formatted(true))).notes());
    assertEquals(only(read(file)).notes(), only(read(recover.formatted(false))).notes());
    assertMentions(
        "recovery is not imported", only(read(row(CRON + ", REQUESTS_RECOVERY: '1'"))).notes());
    assertEquals(
        only(read(row(CRON))).notes(), only(read(row(CRON + ", REQUESTS_RECOVERY: '0'"))).notes());
  }
}
