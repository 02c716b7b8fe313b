package io.scheduleddb.cli.work;

import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.Predecessor;
import io.scheduleddb.client.StopReason;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;

/// A job that records what its handler reports.
final class RecordedJob implements JobContext {
  final List<Double> fractions = new CopyOnWriteArrayList<>();
  final BlockingQueue<String> messages = new LinkedBlockingQueue<>();
  String payload = "null";
  List<Predecessor> predecessors = List.of();
  volatile String checkpoint;
  volatile String result;
  volatile StopReason stopReason;

  @Override
  public String jobId() {
    return "export";
  }

  @Override
  public String handler() {
    return "run";
  }

  @Override
  public String webhookId() {
    return "export@0";
  }

  @Override
  public Instant scheduledAt() {
    return Instant.EPOCH;
  }

  @Override
  public int attempt() {
    return 2;
  }

  @Override
  public long fence() {
    return 42;
  }

  @Override
  public Optional<String> traceparent() {
    return Optional.empty();
  }

  @Override
  public List<Predecessor> predecessors() {
    return predecessors;
  }

  @Override
  public Object payload() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Object payload(Type type) {
    throw new UnsupportedOperationException();
  }

  @Override
  public String payloadJson() {
    return payload;
  }

  @Override
  public <T> Optional<T> checkpoint(Class<T> type) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Optional<String> checkpointJson() {
    return Optional.ofNullable(checkpoint);
  }

  @Override
  public void saveCheckpoint(Object value) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void saveCheckpointJson(String json) {
    checkpoint = json;
  }

  @Override
  public void progress(double fraction) {
    fractions.add(fraction);
  }

  @Override
  public void progress(String message) {
    messages.add(message);
  }

  @Override
  public void result(Object value) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void resultJson(String json) {
    result = json;
  }

  @Override
  public Optional<StopReason> stopReason() {
    return Optional.ofNullable(stopReason);
  }
}
