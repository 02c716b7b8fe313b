package io.scheduleddb.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** An ordered list of query parameters, in which a name may be repeated. */
final class ParameterList {
  private final List<Map.Entry<String, Object>> all = new ArrayList<>();

  void add(String name, Object value) {
    all.add(Map.entry(name, value));
  }

  void apply(ApiRequest request) {
    all.forEach(each -> request.parameter(each.getKey(), each.getValue()));
  }
}
