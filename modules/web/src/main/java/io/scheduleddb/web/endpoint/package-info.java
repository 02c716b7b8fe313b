/// The API's endpoints, with one class per resource.
package io.scheduleddb.web.endpoint;
