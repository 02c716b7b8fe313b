import org.openapitools.client.ApiClient;
import org.openapitools.client.ApiException;
import org.openapitools.client.model.Problem;

/// The generated client for the JDK's HTTP client.
final class GeneratedClient {
  static final String NAME = "java";

  static ApiClient of(String server, String key) {
    ApiClient client = new ApiClient();
    client.updateBaseUri(server);
    client.setRequestInterceptor(request -> request.header("Authorization", "Bearer " + key));
    return client;
  }

  static Problem problem(Exception refusal) throws Exception {
    String body = ((ApiException) refusal).getResponseBody();
    return ApiClient.createDefaultObjectMapper().readValue(body, Problem.class);
  }
}
