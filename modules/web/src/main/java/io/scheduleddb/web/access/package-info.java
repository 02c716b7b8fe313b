/// Authentication, authorization and auditing of requests.
package io.scheduleddb.web.access;
