/// Routing, and the handling of requests and responses that all endpoints share.
package io.scheduleddb.web.http;
