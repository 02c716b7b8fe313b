/// The only package that depends on OpenTelemetry. `docs/tracing.md` lists the spans.
package io.scheduleddb.tracing;
