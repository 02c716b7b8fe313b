package io.scheduleddb.scheduler.delegation;

import io.scheduleddb.api.codec.AttemptResultCodec;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.CallSender.Delivery;
import io.scheduleddb.api.secret.SecretCipher;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The messages between a delegate and the leader, encoded as `Help` and `Work` of `link.proto`.
final class CallMessages {
  private CallMessages() {}

  /// A delegate's request for calls.
  ///
  /// @param node the delegate's name
  /// @param process a random number that the delegate generates at startup
  /// @param capacity how many calls the delegate can make concurrently
  /// @param immediate whether the leader should respond immediately instead of waiting until there
  ///   is work
  /// @param round increases whenever a response is lost; responses to earlier rounds are ignored
  /// @param kept in the first request of a round, the numbers of all calls that the delegate has
  ///   received and not yet reported; otherwise null
  record Ask(
      String node,
      long process,
      int capacity,
      boolean immediate,
      long round,
      @Nullable Set<Long> kept,
      List<Report> reports) {}

  /// The result of a delegated call.
  ///
  /// @param result null if the call was not made
  /// @param sent whether a byte of the request may have been sent
  record Report(long number, Attempt.@Nullable Result result, boolean sent) {}

  /// The leader's response.
  ///
  /// @param permit how long calls may be started, in nanoseconds from when the delegate sent its
  ///   request
  /// @param time the leader's current time
  /// @param orders the calls to make
  /// @param aborted the numbers of the calls to abort
  record Response(
      DelegationSession session,
      long permit,
      Instant time,
      List<Order> orders,
      List<Long> aborted) {}

  record Order(long number, Delivery delivery) {}

  static byte[] write(Ask ask) {
    ProtoWriter out = new ProtoWriter();
    out.text(1, ask.node);
    out.number(2, ask.process);
    out.number(3, ask.capacity);
    out.flag(4, ask.immediate);
    out.flag(5, ask.kept != null);
    if (ask.kept != null) {
      ask.kept.forEach(number -> out.maybeNumber(6, number));
    }
    ask.reports.forEach(report -> out.message(7, report, CallMessages::write));
    out.number(8, ask.round);
    return out.toBytes();
  }

  private static void write(ProtoWriter out, Report report) {
    out.number(1, report.number);
    if (report.result != null) {
      out.message(2, report.result, AttemptResultCodec::write);
    }
    out.flag(3, report.sent);
  }

  static Ask readAsk(byte[] bytes) {
    ProtoReader in = new ProtoReader(bytes);
    String node = "";
    long process = 0;
    int capacity = 0;
    boolean immediate = false;
    boolean counted = false;
    long round = 0;
    Set<Long> kept = new HashSet<>();
    List<Report> reports = new ArrayList<>();
    while (in.next()) {
      switch (in.field()) {
        case 1 -> node = in.text();
        case 2 -> process = in.number();
        case 3 -> capacity = in.small();
        case 4 -> immediate = in.flag();
        case 5 -> counted = in.flag();
        case 6 -> kept.add(in.number());
        case 7 -> reports.add(in.message(CallMessages::report));
        case 8 -> round = in.number();
        default -> in.skip();
      }
    }
    return new Ask(node, process, capacity, immediate, round, counted ? kept : null, reports);
  }

  private static Report report(ProtoReader in) {
    long number = 0;
    Attempt.@Nullable Result result = null;
    boolean sent = false;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> number = in.number();
        case 2 -> result = in.message(AttemptResultCodec::read);
        case 3 -> sent = in.flag();
        default -> in.skip();
      }
    }
    return new Report(number, result, sent);
  }

  /// @param cipher encrypts calls that contain secrets
  static byte[] write(Response response, SecretCipher cipher) {
    ProtoWriter out = new ProtoWriter();
    out.number(1, response.session.epoch());
    out.number(2, response.session.number());
    out.number(3, response.permit);
    out.time(4, response.time);
    for (Order order : response.orders) {
      out.message(
          5,
          order,
          (inner, one) -> {
            inner.number(1, one.number);
            DeliveryCodec.write(inner, one.delivery, cipher);
          });
    }
    response.aborted.forEach(number -> out.maybeNumber(6, number));
    return out.toBytes();
  }

  static Response readResponse(byte[] bytes, SecretCipher cipher) {
    ProtoReader in = new ProtoReader(bytes);
    long epoch = 0;
    long number = 0;
    long permit = 0;
    Instant time = Instant.EPOCH;
    List<Order> orders = new ArrayList<>();
    List<Long> aborted = new ArrayList<>();
    while (in.next()) {
      switch (in.field()) {
        case 1 -> epoch = in.number();
        case 2 -> number = in.number();
        case 3 -> permit = in.number();
        case 4 -> time = in.time();
        case 5 -> orders.add(in.message(inner -> order(inner, cipher)));
        case 6 -> aborted.add(in.number());
        default -> in.skip();
      }
    }
    return new Response(new DelegationSession(epoch, number), permit, time, orders, aborted);
  }

  private static Order order(ProtoReader in, SecretCipher cipher) {
    long number = 0;
    @Nullable Delivery delivery = null;
    while (in.next()) {
      if (in.field() == 1) {
        number = in.number();
      } else {
        delivery = DeliveryCodec.read(in, cipher);
      }
    }
    return new Order(number, DeliveryCodec.required(delivery));
  }
}
