package io.scheduleddb.cli.work;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Objects;

/// Handles SIGHUP. The JDK's only API for signals is called by reflection, because a direct use
/// causes a compiler warning that can't be suppressed.
final class HangupSignal {
  private HangupSignal() {}

  /// Runs `action` on a new thread for each signal. Returns false if the JVM can't receive the
  /// signal, as under `nohup`.
  static boolean handle(Runnable action) {
    try {
      Class<?> signal = Class.forName("sun.misc.Signal");
      Class<?> handlerType = Class.forName("sun.misc.SignalHandler");
      MethodHandle run =
          MethodHandles.publicLookup()
              .findVirtual(Runnable.class, "run", MethodType.methodType(void.class))
              .bindTo(action);
      Object handler =
          MethodHandleProxies.asInterfaceInstance(
              handlerType, MethodHandles.dropArguments(run, 0, signal));
      Object previous =
          signal
              .getMethod("handle", signal, handlerType)
              .invoke(null, signal.getConstructor(String.class).newInstance("HUP"), handler);
      return !Objects.equals(previous, handlerType.getField("SIG_IGN").get(null));
    } catch (ReflectiveOperationException e) {
      return false;
    }
  }
}
