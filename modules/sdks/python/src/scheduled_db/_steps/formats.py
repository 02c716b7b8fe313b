"""The names and values from which all SDKs build `try_step`, `wait_for_any`, `changed` and final failures."""

import hashlib

from .._wire import Json, dumps

MAX_NAME_LENGTH = 128
NESTING = "»"
BACKOFF = " (backoff)"
CHANGED = " (changed)"
DEADLINE = " (deadline)"
DECISION = " (decision)"
# The suffix of the empty step that follows a final failure. Completion deletes values, but keeps this name.
GIVEN_UP = " (failed)"
# The only key of a failed try's value.
FAILED_TRY = "(failed)"


def is_too_long(name: str) -> bool:
    return len(name.encode("utf-16-le", "replace")) > 2 * MAX_NAME_LENGTH


def stored_name(name: str, outer_identity: str = "") -> str:
    """Qualify a nested step's name, because later passes skip it, and would number its other uses differently."""
    name = name.replace(NESTING, NESTING * 2)
    if outer_identity:
        name = f"{outer_identity} {NESTING} {name}"
    if is_too_long(name):
        return f"{name[:50]}…{hashlib.sha256(dumps(name)).hexdigest()[:24]}"
    return name


def is_internal(name: str) -> bool:
    """Return whether a stored name is that of a nested step, or of a step or a sleep that only the SDK calls."""
    return f" {NESTING} " in name or name.endswith((BACKOFF, CHANGED, GIVEN_UP))


def failed_try_in(data: object) -> Json | None:
    """Match only the exact format, because a plain step may store any other value with that key."""
    record = data.get(FAILED_TRY) if isinstance(data, dict) and len(data) == 1 else None
    if not isinstance(record, dict):
        return None
    types = {"key": str, "reason": str, "last": bool} | ({} if record.get("last") else {"delay_ms": int})
    return record if {name: type(value) for name, value in record.items()} == types else None


def final_reason_in(entry: Json) -> str | None:
    """Return the reason if a stored step is a final failure."""
    if entry["kind"] == "failure":
        return str(entry["result"]["reason"])
    record = failed_try_in(entry.get("result")) if entry["kind"] == "step" else None
    return record["reason"] if record and record["last"] else None
