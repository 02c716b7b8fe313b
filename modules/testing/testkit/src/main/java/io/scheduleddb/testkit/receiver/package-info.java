/// Receivers of webhook calls and of traces.
package io.scheduleddb.testkit.receiver;
