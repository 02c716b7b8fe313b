/// The definitions of the job fields, and their protobuf encoding.
package io.scheduleddb.api.schema;
