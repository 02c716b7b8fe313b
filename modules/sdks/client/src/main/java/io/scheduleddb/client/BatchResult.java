package io.scheduleddb.client;

import io.scheduleddb.client.http.HttpResult;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The result of creating a batch of jobs. */
public final class BatchResult extends ApiObject {
  private static final int UNKNOWN = 503;

  BatchResult(JsonObject json) {
    super(json);
  }

  /** Returns one result per job, in request order. */
  public List<Item> results() {
    return json().objects("results").stream().map(Item::new).toList();
  }

  /** Returns the results of the jobs that were not stored. */
  public List<Item> refusals() {
    return results().stream().filter(each -> !each.isStored()).toList();
  }

  /** Returns the number of jobs created. */
  public int created() {
    return count("created");
  }

  /** Returns the number of jobs that already existed. */
  public int existing() {
    return count("existing");
  }

  /** Returns the number of jobs rejected. */
  public int refused() {
    return count("refused");
  }

  /** Returns whether any job's result is still unknown, in which case the batch must be resent. */
  static boolean isOpen(HttpResult.Response response) {
    return response.status() == 200
        && new ApiResponse(response)
            .json().objects("results").stream()
                .anyMatch(each -> each.integer("status").orElse(0L) == UNKNOWN);
  }

  /** The result for one job of a batch. */
  public static final class Item extends ApiObject {
    Item(JsonObject json) {
      super(json);
    }

    /** Returns the job's zero-based position in the batch. */
    public int index() {
      return count("index");
    }

    /**
     * Returns 201 if the job was created, 200 if it already existed, and otherwise an error status.
     */
    public int status() {
      return count("status");
    }

    /** Returns whether the job was created or already existed. */
    public boolean isStored() {
      return status() / 100 == 2;
    }

    /** Returns whether {@link #id} is that of another job, which holds the unique key. */
    public boolean isDuplicate() {
      return Boolean.TRUE.equals(json().value("duplicate"));
    }

    /** Returns the job's ID, or empty if the job was rejected. */
    public Optional<String> id() {
      return json().string("id");
    }

    /** Returns the job's first scheduled time. */
    public Optional<Instant> nextDue() {
      return json().instant("next_due");
    }

    /** Returns why the job was rejected. The full problem details are in {@code json()}. */
    public Optional<String> problem() {
      return json().object("problem").flatMap(each -> each.string("detail"));
    }
  }
}
