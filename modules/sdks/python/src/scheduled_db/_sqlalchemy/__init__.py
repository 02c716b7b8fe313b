"""The SQLAlchemy integration. It is imported only for a job with a `session`."""
