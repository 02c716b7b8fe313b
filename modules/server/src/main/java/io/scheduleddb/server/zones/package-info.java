/// The time zone data: its file formats, the choice between the image's data and the operator's,
/// and the check for jobs that an update affects.
package io.scheduleddb.server.zones;
