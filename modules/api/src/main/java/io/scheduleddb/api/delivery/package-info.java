/// The lifecycle of an occurrence: its slot entries, grants, attempts and outcome.
package io.scheduleddb.api.delivery;
