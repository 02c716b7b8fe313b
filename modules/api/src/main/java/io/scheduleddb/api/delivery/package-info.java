/// The lifecycle of an execution: its slot entries, grants, attempts and outcome.
package io.scheduleddb.api.delivery;
