"""Writes job operations to PostgreSQL, from where `scheduled-db relay` sends them."""
