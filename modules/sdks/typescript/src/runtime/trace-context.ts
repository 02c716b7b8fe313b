// Reads OpenTelemetry's context without depending on it. All 1.x copies of its API share these symbols.
const API = Symbol.for('opentelemetry.js.api.1');
const SPAN = Symbol.for('OpenTelemetry Context Key SPAN');
const TRACEPARENT = /^00-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-0[01]$/;

interface Context {
  getValue(key: typeof SPAN): { spanContext(): { traceId: string; spanId: string; traceFlags: number } } | undefined;
  deleteValue(key: typeof SPAN): Context;
}

interface ContextManager {
  active(): Context;
  with<T>(context: Context, action: () => T): T;
}

/** The span in which the application has made a call. */
export interface CallerSpan {
  traceparent: string;
  context: Context;
}

const contextManager = (): ContextManager | undefined => Reflect.get(globalThis, API)?.context;

export function currentSpan(): CallerSpan | undefined {
  const context = contextManager()?.active();
  const ids = context?.getValue(SPAN)?.spanContext();
  const traceparent = ids && `00-${ids.traceId}-${ids.spanId}-0${ids.traceFlags & 1}`;
  return context && traceparent && TRACEPARENT.test(traceparent) ? { traceparent, context } : undefined;
}

/**
 * Runs `action` in a caller's span, or outside any span. Setting a request's `traceparent` wouldn't be enough, because
 * the HTTP instrumentation replaces it with a child of the active span.
 */
export function inSpan<T>(span: CallerSpan | undefined, action: () => T): T {
  const manager = contextManager();
  return manager ? manager.with(span?.context ?? manager.active().deleteValue(SPAN), action) : action();
}
