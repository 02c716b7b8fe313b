/// Namespaces, which isolate jobs, queues, calendars and other resources, and their quotas.
package io.scheduleddb.api.namespace;
