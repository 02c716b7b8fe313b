-- releases_keys is 1 for key_backoff: release. key_overrides is a LongColumn; see KeyOverridesCodec.
ALTER TABLE queue ADD COLUMN releases_keys INTEGER;
ALTER TABLE queue ADD COLUMN key_overrides ANY;
