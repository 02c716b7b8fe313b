/// Searches across tables, each of which does a bounded amount of work per step.
package io.scheduleddb.storage.search;
