"""An optional application, whose migration creates the table and the functions of the outbox."""
