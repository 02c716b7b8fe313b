package io.scheduleddb.cli.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.cli.terminal.JsonDocuments;
import jakarta.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

class FieldDifferencesTest {
  private static JsonObject json(String text) {
    return JsonDocuments.read(text, "test").asJsonObject();
  }

  @Test
  void namesEachFieldThatDiffers() {
    assertEquals(
        List.of("~ a: 1 -> 2", "+ b.c: new", "- d: old line"),
        FieldDifferences.between(
            json("{\"a\":1,\"b\":{\"x\":[1]},\"d\":\"old\\nline\",\"e\":null}"),
            json("{\"a\":2,\"b\":{\"x\":[1],\"c\":\"new\"}}")));
  }

  @Test
  void showsThatAPasswordHasChangedButNotThePassword() {
    assertEquals(
        List.of(
            "~ webhook_headers.Accept: a -> b",
            "~ webhook_headers.Authorization: ******** -> ********",
            "~ webhook_headers.X-Key: ******** -> {secret:k}"),
        FieldDifferences.between(
            json(
                "{\"webhook_headers\":{\"Accept\":\"a\",\"Authorization\":\"1\",\"X-Key\":\"1\"}}"),
            json(
                """
                {"webhook_headers":{"Accept":"b","Authorization":"2","X-Key":"{secret:k}"}}
                """)));
  }

  @Test
  void masksTheCredentialsOfANotificationRule() {
    assertEquals(
        List.of(
            "+ on_failure.headers.Authorization: ********", "+ on_failure.routing_key: ********"),
        FieldDifferences.between(
            json("{}"),
            json(
                "{\"on_failure\":{\"routing_key\":\"1\",\"headers\":{\"Authorization\":\"2\"}}}")));
  }
}
