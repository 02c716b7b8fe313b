package io.scheduleddb.sdk.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.JobHandle;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.client.Task;
import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.spring.JobDeclarations;
import io.scheduleddb.spring.JobHandler;
import io.scheduleddb.spring.ScheduledDbAutoConfiguration;
import io.scheduleddb.spring.ScheduledDbJobs;
import io.scheduleddb.spring.ScheduledJob;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Sends jobs and events from transactions, in the unsafe forms and in those of the guide.
@Timeout(120)
@ExtendWith(OutputCaptureExtension.class)
class DirectSendsIT {
  @RegisterExtension static final ScheduledDbExtension NODE = StarterSuite.NODE;

  private static final Task<Void, String> PAY = Task.of("pay", Void.class, String.class);

  private final AnnotationConfigApplicationContext context =
      new AnnotationConfigApplicationContext();
  private ScheduledDbJobs jobs;
  private ScheduledDbClient client;

  record Approval(String jobId, String approver) {}

  @EnableTransactionManagement
  static class Approvals {
    @Autowired private ScheduledDbJobs jobs;
    @Autowired private ScheduledDbClient client;

    @JobHandler("pay")
    String pay(JobContext job) throws Exception {
      return job.waitForEvent("approval", String.class, Duration.ofDays(1)).value();
    }

    @Transactional
    void approve(Approval approval) {
      jobs.create(NewJob.now().handler("send-approval").payload(approval));
    }

    @JobHandler("send-approval")
    void send(Approval approval) {
      client.jobs().sendEvent(approval.jobId(), "approval", approval.approver());
    }

    @TransactionalEventListener
    void sendAfterCommit(Approval approval) {
      client.jobs().sendEvent(approval.jobId(), "approval", approval.approver());
    }

    @ScheduledJob(id = "report", fixedRate = "1d")
    void report() {}
  }

  private void start(String... properties) {
    context.registerBean(
        HikariDataSource.class, () -> StarterSuite.pool("jdbc:h2:mem:" + UUID.randomUUID()));
    context.registerBean(
        JdbcTransactionManager.class,
        () -> new JdbcTransactionManager(context.getBean(DataSource.class)));
    TestPropertyValues.of("scheduled-db.url=" + NODE.url()).and(properties).applyTo(context);
    LoggingSystem.get(getClass().getClassLoader())
        .setLogLevel("io.scheduleddb.spring", LogLevel.WARN);
    context.register(Approvals.class, ScheduledDbAutoConfiguration.class);
    context.refresh();
    jobs = context.getBean(ScheduledDbJobs.class);
    client = context.getBean(ScheduledDbClient.class);
  }

  private static String[] propertiesOfGuide() throws IOException {
    return Files.readAllLines(Path.of("../../../docs/sdks/spring.md")).stream()
        .dropWhile(line -> !line.equals("```properties"))
        .skip(1)
        .takeWhile(line -> !line.equals("```"))
        .toArray(String[]::new);
  }

  @AfterEach
  void stop() {
    context.close();
    LoggingSystem.get(getClass().getClassLoader()).setLogLevel("io.scheduleddb.spring", null);
  }

  private TransactionTemplate transaction() {
    return new TransactionTemplate(context.getBean(JdbcTransactionManager.class));
  }

  private void withoutTransaction(Runnable work) {
    TransactionTemplate none = transaction();
    none.setPropagationBehavior(TransactionDefinition.PROPAGATION_NOT_SUPPORTED);
    none.executeWithoutResult(_ -> work.run());
  }

  private static List<String> warnings(CapturedOutput log) {
    return log.getAll().lines().filter(line -> line.contains("inside a transaction")).toList();
  }

  private static void assertWarnsOnce(CapturedOutput log, String remedy) {
    assertEquals(1, warnings(log).size(), log.getAll());
    String warning = warnings(log).getFirst();
    assertTrue(warning.contains(remedy) && warning.contains("(DirectSendsIT.java:"), warning);
  }

  @ParameterizedTest
  @ValueSource(strings = {"enqueue", "create", "replace", "cancel", "client"})
  void aDirectSendWarnsOnceAndNamesTheOutbox(String call, CapturedOutput log) {
    start(StarterSuite.outbox(call.equals("client")));
    NewJob job = NewJob.in(Duration.ofDays(1)).id("payment").queue("payments").handler("pay");
    for (int i = 0; i < 2; i++) {
      transaction()
          .executeWithoutResult(_ -> {
            withoutTransaction(() -> {});
            switch (call) {
              case "enqueue" -> jobs.enqueue(PAY, null, Duration.ofDays(1));
              case "create" -> jobs.create(job);
              case "replace" -> jobs.replace(job);
              case "cancel" -> jobs.job(PAY, "payment").cancel();
              default -> client.jobs().createAll(List.of(job));
            }
          });
    }
    assertWarnsOnce(log, "scheduled-db.outbox.enabled=true");
  }

  @Test
  void anEventWarnsOnceAndReturnsTheServersAnswer(CapturedOutput log) {
    start(StarterSuite.outbox(true));
    JobHandle<String> payment = jobs.enqueue(PAY, null);
    transaction()
        .executeWithoutResult(_ -> {
          assertTrue(payment.sendEvent("comment", "first"));
          assertWarnsOnce(log, "Send it after the commit");
          assertFalse(client.jobs().sendEvent(payment.id(), "comment", "second"));
        });
    assertWarnsOnce(log, "Send it after the commit");
  }

  @Test
  void aSendThatNoRollbackCanContradictDoesNotWarn(CapturedOutput log) {
    start();
    Runnable send = () -> jobs.enqueue(PAY, null).sendEvent("approval", "Ada");
    TransactionTemplate readOnly = transaction();
    readOnly.setReadOnly(true);
    JobDeclarations declarations = context.getBean(JobDeclarations.class);
    declarations.synchronize();
    client.jobs().delete("report");

    readOnly.executeWithoutResult(_ -> send.run());
    transaction()
        .executeWithoutResult(_ -> {
          declarations.synchronize();
          withoutTransaction(send);
          TransactionSynchronizationManager.registerSynchronization(
              new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                  withoutTransaction(send);
                  send.run();
                }
              });
        });
    transaction().executeWithoutResult(status -> status.setRollbackOnly());
    send.run();

    assertEquals(List.of(), warnings(log));
  }

  @Test
  void theGuidesFormsDeliverOnlyACommittedApproval(CapturedOutput log) throws IOException {
    start(propertiesOfGuide());
    for (Consumer<Approval> approve :
        List.<Consumer<Approval>>of(
            context.getBean(Approvals.class)::approve, context::publishEvent)) {
      JobHandle<String> payment = jobs.enqueue(PAY, null);
      transaction()
          .executeWithoutResult(status -> {
            approve.accept(new Approval(payment.id(), "rolled back"));
            status.setRollbackOnly();
          });
      NODE.advance(Duration.ofSeconds(1));
      transaction()
          .executeWithoutResult(_ -> approve.accept(new Approval(payment.id(), "committed")));
      NODE.advance(Duration.ofSeconds(1));
      assertEquals("committed", payment.result());
    }
    assertEquals(List.of(), warnings(log));
  }
}
