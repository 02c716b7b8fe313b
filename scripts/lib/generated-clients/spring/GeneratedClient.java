import org.openapitools.client.ApiClient;
import org.openapitools.client.model.Problem;
import org.springframework.web.client.RestClientResponseException;

/// The generated client for Spring's `RestClient`.
final class GeneratedClient {
  static final String NAME = "spring";

  static ApiClient of(String server, String key) {
    ApiClient client = new ApiClient();
    client.setBasePath(server);
    client.setBearerToken(key);
    return client;
  }

  static Problem problem(Exception refusal) {
    return ((RestClientResponseException) refusal).getResponseBodyAs(Problem.class);
  }
}
