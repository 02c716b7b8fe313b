/// Protobuf encoding, without generated code, of records in the log, in the store and between
/// nodes.
package io.scheduleddb.api.codec;
