/// Protobuf encoding of the records that are logged, stored or sent between nodes. No generated
/// code is used.
package io.scheduleddb.api.codec;
