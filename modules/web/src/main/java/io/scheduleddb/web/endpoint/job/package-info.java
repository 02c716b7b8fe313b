/// The endpoints that create, read and change jobs.
package io.scheduleddb.web.endpoint.job;
