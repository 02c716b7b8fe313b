const actionsBySignal = new WeakMap<AbortSignal, Set<() => void>>();

/**
 * Runs `action` when `signal` is aborted, and returns the function that unregisters it. All actions of a signal share
 * one listener, because Node.js warns about more than ten.
 */
export function onAbort(signal: AbortSignal, action: () => void): () => void {
  const actions = actionsBySignal.get(signal) ?? listen(signal);
  actions.add(action);
  return () => actions.delete(action);
}

function listen(signal: AbortSignal): Set<() => void> {
  const actions = new Set<() => void>();
  actionsBySignal.set(signal, actions);
  signal.addEventListener(
    'abort',
    () => {
      for (const action of actions) {
        action();
      }
    },
    { once: true },
  );
  return actions;
}
