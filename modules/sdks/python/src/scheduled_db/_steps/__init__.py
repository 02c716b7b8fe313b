"""Resumable jobs: steps, waits and children. Start with `replay.py`."""
