/// Service wrappers for API keys that are restricted to some jobs.
package io.scheduleddb.web.binding;
