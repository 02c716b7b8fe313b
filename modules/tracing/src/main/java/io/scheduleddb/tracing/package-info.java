/// The only package that depends on OpenTelemetry. `docs/operations/tracing.md` lists the spans.
package io.scheduleddb.tracing;
