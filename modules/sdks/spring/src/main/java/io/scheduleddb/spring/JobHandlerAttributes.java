package io.scheduleddb.spring;

import io.scheduleddb.client.HandlerOptions;
import io.scheduleddb.client.Task;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Validates the attributes of a {@link JobHandler} and converts them to options. */
record JobHandlerAttributes(JobHandler annotation, UnaryOperator<String> placeholders) {
  String name() {
    return ApplicationQueue.checkedId("the name", placeholders.apply(annotation.value()));
  }

  HandlerOptions options() {
    HandlerOptions options =
        HandlerOptions.none()
            .withPreviousQueues(
                Arrays.stream(annotation.previousQueues())
                    .flatMap(each -> text(each).stream())
                    .toArray(String[]::new));
    options = text(annotation.queue()).map(options::withQueue).orElse(options);
    options =
        number("concurrency", annotation.concurrency())
            .map(options::withConcurrency)
            .orElse(options);
    options =
        number("maxAttempts", annotation.maxAttempts())
            .map(options::withMaxAttempts)
            .orElse(options);
    options =
        text(annotation.giveUpAfter())
            .map(ScheduledJobAttributes::giveUpAfter)
            .map(options::withGiveUpAfter)
            .orElse(options);
    options =
        text(annotation.holdKey())
            .map(each -> ScheduledJobAttributes.flag("holdKey", each))
            .map(options::withHoldKey)
            .orElse(options);
    return text(annotation.workTimeout())
        .map(each -> ScheduledJobAttributes.duration("workTimeout", each))
        .map(options::withWorkTimeout)
        .orElse(options);
  }

  /** Returns the options for the handler of a task, which the annotation must not contradict. */
  HandlerOptions options(Task<?, ?> task) {
    requireSame("the name", annotation.value(), task.name());
    task.queue().ifPresent(queue -> requireSame("queue", annotation.queue(), queue));
    return options();
  }

  private void requireSame(String name, String attribute, String ofTask) {
    String value = text(attribute).orElse(ofTask);
    if (!value.equals(ofTask)) {
      throw new IllegalArgumentException(
          "%s is \"%s\", but that of the task is \"%s\"; they must be the same"
              .formatted(name, value, ofTask));
    }
  }

  private Optional<String> text(String attribute) {
    return Optional.of(placeholders.apply(attribute)).filter(each -> !each.isEmpty());
  }

  private Optional<Integer> number(String name, String attribute) {
    return text(attribute)
        .map(value -> {
          if (!value.matches("\\d{1,9}")) {
            throw new IllegalArgumentException(
                name + " is \"" + value + "\"; expected a positive number");
          }
          return Integer.valueOf(value);
        });
  }
}
