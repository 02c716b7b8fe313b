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

import io.scheduleddb.cli.importer.entry.ImportOptions;
import io.scheduleddb.cli.importer.entry.ImportResult;
import io.scheduleddb.cli.importer.entry.ImportedJob;
import io.scheduleddb.cli.importer.source.CrontabImporter;
import io.scheduleddb.cli.terminal.CliException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CrontabImporterTest {
  static ImportResult read(String... lines) {
    return Imports.run(
        result -> new CrontabImporter(false, result).read(String.join("\n", lines) + "\n"));
  }

  @Test
  void aCallIsMadeOnceWithoutATimeLimitOrCatchingUp() {
    ImportResult result = read("0 7 * * 1-5 curl -fsS 'http://app/rebuild?a=1' >/dev/null 2>&1");
    assertJob(
        """
        {id: rebuild, cron_expression: 0 7 * * 1-5, time_zone: America/Chicago, dst_gap: null,
         webhook_url: 'http://app/rebuild?a=1', webhook_method: GET, timeout: 1h,
         retry: {max_attempts: 1}, overlap_policy: allow, misfire_policy: skip}
        """,
        only(result));
    assertMentions("--zone", result.notes());
  }

  @Test
  void anEntryWithAWildcardTimeFollowsTheWallClock() {
    assertJob("{dst_gap: skip, dst_overlap: twice}", only(read("*/10 2 * * * /bin/poll")));
  }

  @Test
  void aCommandKeepsItsEnvironmentInputAndHomeDirectory() {
    ImportResult result =
        read(
            "SHELL=/bin/bash",
            "HOME = '/srv/app'",
            "MAILTO=\"ops@example.com\"",
            "CRON_TZ=Asia/Tokyo",
            "RANDOM_DELAY=30",
            "# a comment",
            "  5 4 * * sun  /usr/local/bin/backup.sh --date=$(date +\\%F) %first%second");
    assertJob(
        """
        {id: backup, webhook_url: 'http://runner:9100/backup', signing_secret: run-commands,
         time_zone: Asia/Tokyo, jitter: 30m, retry: {max_attempts: 1}}
        """,
        only(result));
    assertCommand(
        """
        {run: /usr/local/bin/backup.sh --date=$(date +%F), input: "first\\nsecond\\n",
         directory: /srv/app, environment: {SHELL: /bin/bash, HOME: /srv/app}}
        """,
        only(result));
    assertMentions("line 3: no mail is sent to ops@example.com", result.notes());
    assertMentions("line 4: CRON_TZ", result.notes());
    assertCommand("directory: '~'", only(read("@daily pwd")));
  }

  /// The expected values are what Debian's cron 3.0pl1 passed to the shell.
  @Test
  void percentSignsAndBackslashesAreReadAsDebianReadsThem() {
    ImportedJob job = only(read("@daily printf 'a\\\\b' 'c\\d' 'e\\\\\\%f'%a%b\\%c\\d"));
    assertEquals("printf 'a\\b' 'c\\d' 'e\\%f'", job.command().getString("run"));
    assertEquals("a\nb%c\\d\n", job.command().getString("input"));
    assertMentions("BusyBox", job.notes());
  }

  @Test
  void aRandomDelayIsReducedToFitBetweenExecutions() {
    ImportedJob job = only(read("RANDOM_DELAY=30", "*/10 * * * * /bin/poll"));
    assertJob("jitter: 5m", job);
    assertMentions("was reduced to 5m", job.notes());
    assertJob("jitter: 690m", only(read("RANDOM_DELAY=1400", "@daily /bin/poll")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 24 * * * /bin/typo        | "24" is not a valid hour
          */20 * * * * * * echo tick  | more than five time fields
          0 0 9 * * MON-FRI /bin/open | more than five time fields
          0 0 31 2 * /bin/never       | has no future time
          */0 * * * * /bin/zero       | must be a positive number
          ~/90 * * * * /bin/wide      | must be at most 59
          61 * * *                    | expected five time fields
          @reboot /usr/bin/agent      | @reboot is not a schedule
          @fortnightly /bin/pay       | unknown macro @fortnightly
          """)
  void aBadLineIsSkippedAndTheOthersAreImported(String line, String reason) {
    ImportResult result = read("@daily /bin/first", line, "@daily /bin/last");
    assertEquals(List.of("first", "last"), ids(result));
    assertMentions("line 2 skipped: ", result.skipped());
    assertMentions(reason, result.skipped());
  }

  @Test
  void aRangeThatWrapsAroundIsImportedWithANote() {
    ImportedJob job = only(read("0 9 * * SAT-SUN /bin/weekend"));
    assertJob("cron_expression: 0 9 * * 0,6", job);
    assertMentions("Debian's cron doesn't run this entry", job.notes());
  }

  @Test
  void anOffsetAsCronTzIsAmbiguous() {
    assertSkipped("CRON_TZ=UTC+8 is ambiguous", read("CRON_TZ=UTC+8", "@daily /bin/a"));
    assertJob("time_zone: '-05:00'", only(read("CRON_TZ=EST", "@daily /bin/a")));
  }

  @Test
  void flagsAreNotPartOfTheCommand() {
    ImportedJob job = only(read("0 1 * * * -n -s /bin/quiet"));
    assertCommand("run: /bin/quiet", job);
    assertJob("overlap_policy: skip", job);
  }

  @Test
  void aUserColumnIsReadOrPointedOut() {
    String line = "-*/5 * * * * www-data cd /srv && ./sync.sh\n";
    ImportedJob job = only(Imports.run(result -> new CrontabImporter(true, result).read(line)));
    assertCommand("run: cd /srv && ./sync.sh", job);
    assertMentions("it ran as www-data", job.notes());
    assertSkipped("--system", read(line));
    assertSkipped("--system", read("10 4 * * * root /opt/shop/tidy.sh\n"));
    assertSkipped("--system", read("@daily postgres /usr/bin/vacuumdb -a\n"));
    assertCommand("run: git pull", only(read("@daily git pull\n")));
    assertMentions("--system", read("@daily billing /usr/bin/php run.php").notes());
    assertTrue(
        read("@daily php /srv/run.php").notes().stream()
            .noneMatch(note -> note.contains("--system")));
    assertSkipped(
        "expected a user",
        Imports.run(result -> new CrontabImporter(true, result).read("@daily /bin/a b\n")));
  }

  @Test
  void aVariableThatTheCrontabDoesNotSetIsPointedOut() {
    ImportedJob job = only(read("@daily curl -H \"X-Key: $KEY\" http://app/jobs/settle"));
    assertEquals("settle", job.id());
    assertMentions("$KEY is not set in the crontab", job.notes());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '^',
      textBlock =
          """
          /usr/bin/python3 /opt/invoices.py                              ^ invoices
          cd /srv && nice -n 10 ruby2.7 bin/digest.rb >> log/cron.log    ^ digest
          flock -n /tmp/a.lock timeout 90m php7.4 -f /var/www/purge.php  ^ purge
          bash -lc "cd /app && bundle exec rake db:clean"                ^ rake
          export N=`date`; echo "start $N" >> a.log && python runner.py  ^ runner
          if [ -f .env ]; then . ./.env; fi && uv run python check.py    ^ check
          test -x /usr/sbin/anacron || run-parts /etc/cron.daily         ^ run-parts
          sleep $(( RANDOM \\% 600 )) && /opt/renew.sh                   ^ renew
          sleep $(( ( RANDOM % 60 ) + 1 ))m && /opt/renew.sh             ^ renew
          curl -H "X-Key: $KEY" "${BASE}/api/expire?all=1" >> $LOGS/a    ^ expire
          curl -sSo $DIR/out.json -d @$DIR/in.json "$APP"/jobs/sync      ^ sync
          wget -qO- $HOST:$PORT/cron.php                                 ^ cron
          curl -u $LOGIN "$DAILY_REPORT_URL"                             ^ daily_report
          """)
  void theIdNamesTheScript(String command, String id) {
    assertEquals(id, only(read("@daily " + command)).id());
  }

  @Test
  void idsDoNotDependOnTheOrderOfTheLines() {
    List<String> lines =
        List.of(
            "@daily python manage.py clearsessions",
            "@daily python manage.py reindex",
            "0 8 * * * /bin/run",
            "0 9 * * * /bin/run");
    List<String> ids = ids(read(lines.toArray(String[]::new)));
    assertEquals(List.of("manage-clearsessions", "manage-reindex"), ids.subList(0, 2));
    assertEquals(4, ids.stream().distinct().count());
    assertEquals(ids.reversed(), ids(read(lines.reversed().toArray(String[]::new))));
  }

  @Test
  void otherFormatsAreRejected() {
    CliException e = assertThrows(CliException.class, () -> read("kind: CronJob", "spec: {}"));
    assertEquals(CliException.BAD_DATA, e.exitCode());
    assertTrue(e.text().contains("not a crontab"), e.text());
  }

  @Test
  @Tag("extended")
  void everyLineIsImportedOrSkipped() {
    Random random = new Random(4_711);
    String[] starts = {"@daily ", "* * * * * ", "5 4 * * ", "@daily curl ", "@daily wget ", "1"};
    String[] pieces =
        "*,5,0-9/2,~,L,#,%,\\%,\\,http://a/b,-f,-d,-H,--retry,-m,--,',\",$(x),$A,${,/bin/x.sh,>,/dev/null,;,\t,é, , , "
            .split(",", -1);
    for (int i = 0; i < 2_000; i++) {
      StringBuilder line = new StringBuilder(starts[random.nextInt(starts.length)]);
      for (int j = random.nextInt(10); j >= 0; j--) {
        line.append(pieces[random.nextInt(pieces.length)]);
      }
      ImportResult result = read("@daily /bin/first", line.toString());
      assertEquals(2, result.jobs().size() + result.skipped().size(), line::toString);
    }
  }

  @Test
  void anUnusualUserIsPointedOutByItsCommandOrAComment() {
    for (String command :
        new String[] {"set -a; ./run", ". /etc/env; run", "/srv/sync.py", "(a)"}) {
      assertMentions("--system", read("@daily shop-api " + command + "\n").notes());
    }
    assertMentions("--system", read("# /etc/cron.d/shop\n@daily shop backup --all\n").notes());
    assertTrue(
        read("@daily find . -delete\n").notes().stream()
            .noneMatch(note -> note.contains("--system")));
  }

  @Test
  void aCommandInAQueueIsMissedWhileItsWorkerIsAbsent() {
    var result =
        new ImportResult(
            new ImportOptions(Instant.EPOCH, null, ZoneId.of("UTC"), null, "run-commands", "ops"));
    new CrontabImporter(false, result).read("0 7 * * * /bin/backup\n");
    result.finish();
    assertJob(
        "{queue: ops, handler: backup, worker_absence: misfire, misfire_policy: skip}",
        only(result));
    assertJob("{worker_absence: null}", only(read("0 7 * * * /bin/backup")));
  }
}
