/// Filters, pages and responses that several endpoints share.
package io.scheduleddb.web.endpoint.common;
