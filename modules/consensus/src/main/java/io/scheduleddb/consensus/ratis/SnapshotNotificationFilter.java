package io.scheduleddb.consensus.ratis;

import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/// Makes Ratis install a snapshot on a node whose store ends right before the start of the leader's
/// log.
///
/// The leader can't send its first entry, because it no longer has the preceding one, so it tells
/// this node to install a snapshot. Ratis on this node responds that it already has everything
/// before that entry. This repeats forever, and nothing is replicated to the node (RATIS-2500). The
/// case is common: each term begins a segment, so a compacted log often begins with the first entry
/// of a term, and the log of a killed leader ends right before the first entry of its successor's
/// term.
///
/// This filter rewrites the notification so that the leader's log appears to begin one entry later,
/// which is effectively true. Ratis then installs a snapshot ([SnapshotInstaller]). Later
/// notifications for the same index are rewritten too, because Ratis compares them. Thread-safe.
///
/// RATIS-2500 is fixed on the leader's side, so only a leader of release 1.4 or earlier needs this.
final class SnapshotNotificationFilter implements ServerInterceptor {
  private final LongSupplier applied;
  private volatile long rewrittenIndex = -1;

  /// @param applied supplies this node's applied index
  SnapshotNotificationFilter(LongSupplier applied) {
    this.applied = applied;
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
      @Override
      public void onMessage(Q message) {
        super.onMessage(rewrite(message));
      }
    };
  }

  @SuppressWarnings("unchecked") // the result has the type of the argument
  private <Q> Q rewrite(Q message) {
    return message instanceof InstallSnapshotRequestProto install && install.hasNotification()
        ? (Q) rewrite(install)
        : message;
  }

  private InstallSnapshotRequestProto rewrite(InstallSnapshotRequestProto notification) {
    TermIndexProto first = notification.getNotification().getFirstAvailableTermIndex();
    if (first.getIndex() > 0 && first.getIndex() == applied.getAsLong() + 1) {
      rewrittenIndex = first.getIndex();
    }
    if (first.getIndex() != rewrittenIndex) {
      return notification;
    }
    InstallSnapshotRequestProto.Builder later = notification.toBuilder();
    later
        .getNotificationBuilder()
        .setFirstAvailableTermIndex(first.toBuilder().setIndex(first.getIndex() + 1));
    return later.build();
  }
}
