/// Request bodies: media types, size limits, and memory and disk budgets.
package io.scheduleddb.web.body;
