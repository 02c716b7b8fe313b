/// Dependencies between jobs: the stored graph, and the outcomes that pass through it.
package io.scheduleddb.api.dependency;
