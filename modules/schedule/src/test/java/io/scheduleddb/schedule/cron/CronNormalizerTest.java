package io.scheduleddb.schedule.cron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schedule.Schedule.Dialect;
import io.scheduleddb.schedule.ScheduleCalculator;
import io.scheduleddb.schedule.ScheduleSamples;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the normalization of expressions that use notation their dialect doesn't support.
class CronNormalizerTest {
  private static Schedule.Cron read(Dialect dialect, String expression) {
    return ScheduleCalculator.read(
        new Schedule.Cron(expression, "UTC", dialect, ScheduleSamples.DST));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "UNIX   | 0 9 * * MON-FRI         | 0 9 * * MON-FRI",
        "UNIX   | 0  9 * * 1-5            | 0  9 * * 1-5",
        "UNIX   | 0 0 * * SAT-SUN         | 0 0 * * 0,6",
        "UNIX   | 0 0 * * FRI-MON/2       | 0 0 * * 0,5",
        "UNIX   | 0 22-2 * * *            | 0 0-2,22,23 * * *",
        "UNIX   | 50-10/10 * * * *        | 0,10,50 * * * *",
        "UNIX   | 0 0 28-2,L-3 NOV-FEB *  | 0 0 1,2,28-31,L-3 1,2,11,12 *",
        "UNIX   | 0 9 * september Monday  | 0 9 * SEP MON",
        "UNIX   | 0\u00a09 * *\tMON\u2013FRI | 0 9 * * MON-FRI",
        "UNIX   | @Weekly                 | @weekly",
        "SPRING | 0 0 22-2 * * SUN-TUE    | 0 0 0-2,22,23 * * 1,2,7",
        "SPRING | @DAILY                  | @daily",
        "QUARTZ | @daily                  | 0 0 0 * * ?",
        "QUARTZ | @weekly                 | 0 0 0 ? * 1",
        "QUARTZ | 0 0 9 * * *             | 0 0 9 * * ?",
        "QUARTZ | 0 0 9 * * MON-FRI       | 0 0 9 ? * MON-FRI",
        "QUARTZ | 0 0 9 1 * * 2030        | 0 0 9 1 * ? 2030",
      })
  void storesTheNotationOfTheDialect(Dialect dialect, String expression, String stored) {
    Schedule.Cron cron = read(dialect, expression);
    assertEquals(stored, cron.expression());
    ScheduleCalculator.check(cron);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "UNIX   | 0 0 9 * * *               | needs cron_dialect quartz or spring",
        "UNIX   | @every 1h                 | use the interval field",
        "UNIX   | CRON_TZ=UTC 0 9 * * *     | use the time_zone field",
        "UNIX   | cron(0 9 * * ? *)         | AWS",
        "UNIX   | @reboot                   | unknown macro",
        "UNIX   | 0 25-2 * * *              | value \"25\" in field hour",
        "QUARTZ | 0 0 0 1 * 2               | exactly one must be ?",
        "QUARTZ | 0 0 0 1 * ? 2030-2029     | ends before it starts",
      })
  void explainsWhyAnExpressionIsRejected(Dialect dialect, String expression, String why) {
    var refusal = assertThrows(IllegalArgumentException.class, () -> read(dialect, expression));
    assertTrue(refusal.getMessage().contains(why), refusal.getMessage());
  }
}
