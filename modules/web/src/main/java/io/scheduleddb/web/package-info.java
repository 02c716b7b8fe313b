/// The node's HTTP server: the REST API, health checks and metrics.
package io.scheduleddb.web;
