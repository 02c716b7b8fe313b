/// The node's metrics and health checks.
package io.scheduleddb.web.observe;
