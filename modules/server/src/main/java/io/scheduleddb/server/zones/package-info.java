/// The time zone data: its file formats, the choice between the built-in data and the operator's
/// data, and the check for jobs that an update affects.
package io.scheduleddb.server.zones;
