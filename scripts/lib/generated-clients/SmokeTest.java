import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import org.openapitools.client.ApiClient;
import org.openapitools.client.api.ExecutionsApi;
import org.openapitools.client.api.JobsApi;
import org.openapitools.client.model.Execution;
import org.openapitools.client.model.Job;
import org.openapitools.client.model.JobRequest;
import org.openapitools.client.model.PauseRequest;
import org.openapitools.client.model.Problem;
import org.openapitools.client.model.ResumeRequest;

/// Tests common operations with a generated Java client, which the `GeneratedClient` in the same
/// directory selects.
public class SmokeTest {
  public static void main(String[] arguments) throws Exception {
    String server = arguments[0], receiver = arguments[1], key = arguments[2];
    String name = GeneratedClient.NAME;
    ApiClient client = GeneratedClient.of(server, key);
    JobsApi jobs = new JobsApi(client);
    Map<String, String> labels = Map.of("client", name);

    Job once =
        jobs.createJob(
            new JobRequest()
                .id(name + "-once")
                .timestamp(OffsetDateTime.now().plusSeconds(1))
                .webhookUrl(receiver)
                .payload(Map.of("order", 1))
                .labels(labels),
            null,
            null,
            null);
    check(once.getStatus().equals("pending"), once);
    jobs.createJob(
        new JobRequest()
            .id(name + "-nightly")
            .cronExpression("0 2 * * *")
            .timeZone("Europe/Berlin")
            .webhookUrl(receiver)
            .labels(labels),
        null,
        null,
        null);
    Job nightly = jobs.getJob(name + "-nightly", null, null);
    check(nightly.getTimeZone().equals("Europe/Berlin"), nightly);
    List<Job> found =
        jobs.listJobs(
                null,
                "recurring",
                List.of("client:" + name),
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                10,
                null)
            .getJobs();
    check(found.size() == 1 && found.get(0).getId().equals(name + "-nightly"), found);

    ExecutionsApi executions = new ExecutionsApi(client);
    List<Execution> ended = List.of();
    for (int i = 0; i < 100 && (ended.isEmpty() || ended.get(0).getOutcome() == null); i++) {
      Thread.sleep(100);
      ended = executions.listExecutions(name + "-once", null, null, null).getExecutions();
    }
    check(ended.get(0).getOutcome().equals("completed"), ended);
    check(ended.get(0).getAttempts().get(0).getHttpStatus() == 204, ended);

    Job paused = jobs.pauseJob(name + "-nightly", null, new PauseRequest().until("2h"));
    check(paused.getStatus().equals("paused") && paused.getPausedUntil() != null, paused);
    Job resumed =
        jobs.resumeJob(
            name + "-nightly",
            null,
            new ResumeRequest().misfirePolicy(ResumeRequest.MisfirePolicyEnum.SKIP));
    check(resumed.getStatus().equals("pending"), resumed);
    jobs.deleteJob(name + "-nightly", null);

    try {
      jobs.createJob(
          new JobRequest().cronExpression("99 * * * *").webhookUrl(receiver), null, null, null);
      throw new IllegalStateException("a wrong expression was taken");
    } catch (IllegalStateException e) {
      throw e;
    } catch (Exception refusal) {
      Problem problem = GeneratedClient.problem(refusal);
      check(problem.getErrors().get(0).getPointer().equals("/cron_expression"), problem);
    }

    UnsetFields.check(client, name);

    ApiClient newer = GeneratedClient.of(receiver, key);
    check(new JobsApi(newer).getJob("later", null, null).getStatus().equals("dreaming"), "later");
  }

  static void check(boolean holds, Object seen) {
    if (!holds) {
      throw new IllegalStateException("not as expected: " + seen);
    }
  }
}
