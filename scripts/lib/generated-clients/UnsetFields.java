import java.util.List;
import java.util.Map;
import org.openapitools.client.ApiClient;
import org.openapitools.client.api.JobsApi;
import org.openapitools.client.api.LeasesApi;
import org.openapitools.client.api.QueuesApi;
import org.openapitools.client.model.BulkRequest;
import org.openapitools.client.model.BulkResult;
import org.openapitools.client.model.GrantedLeases;
import org.openapitools.client.model.Job;
import org.openapitools.client.model.JobRequest;
import org.openapitools.client.model.LeaseReport;
import org.openapitools.client.model.LeaseReportResults;
import org.openapitools.client.model.LeaseReports;
import org.openapitools.client.model.PollRequest;
import org.openapitools.client.model.QueueRequest;
import org.openapitools.client.model.RetryRequest;
import org.openapitools.client.model.TriggerRequest;

/// Checks that fields that a program doesn't set have no effect. By default, the Java generator
/// initializes a list as empty and an untyped value as `null`, and the client sends both.
final class UnsetFields {
  private UnsetFields() {}

  static void check(ApiClient client, String name) throws Exception {
    JobsApi jobs = new JobsApi(client);
    new QueuesApi(client).putQueue(name, new QueueRequest(), null);
    Map<String, Integer> payload = Map.of("order", 1);
    JobRequest request =
        new JobRequest()
            .id(name + "-manual")
            .manual(true)
            .queue(name)
            .handler("export")
            .payload(payload)
            .retry(new RetryRequest().maxAttempts(3));
    Job job = jobs.createJob(request, null, null, null);
    jobs.triggerJob(job.getId(), null, null, new TriggerRequest().reason("test"));

    LeasesApi leases = new LeasesApi(client);
    GrantedLeases granted = leases.pollLeases(name, new PollRequest().handlers(List.of("export")));
    SmokeTest.check(payload.equals(granted.getLeases().get(0).getData()), granted);
    // An empty `retry.on` would make this failure final.
    LeaseReport failure =
        new LeaseReport()
            .token(granted.getLeases().get(0).getToken())
            .action(LeaseReport.ActionEnum.FAIL);
    LeaseReportResults results = leases.reportLeases(new LeaseReports().reports(List.of(failure)));
    SmokeTest.check(results.getResults().get(0).getNextAttemptAt() != null, results);

    BulkRequest delete = new BulkRequest().action(BulkRequest.ActionEnum.DELETE);
    BulkResult deleted =
        jobs.changeJobs(delete, null, null, null, null, name, null, null, null, null, null, null);
    SmokeTest.check(deleted.getDone() == 1, deleted);
  }
}
