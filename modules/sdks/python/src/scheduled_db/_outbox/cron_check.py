"""Finds the common mistakes in a cron expression: its number of fields, and values out of range."""

import re

from .field_rules import invalid

_FIELDS = (
    ("second", 0, 59),
    ("minute", 0, 59),
    ("hour", 0, 23),
    ("day of the month", 1, 31),
    ("month", 1, 12),
    ("day of the week", 0, 7),
)


def check_cron(expression: str, dialect: str) -> None:
    parts = re.sub(r"^(CRON_)?TZ=\S+\s+", "", expression.strip()).split()
    if "".join(parts).startswith("@") or dialect not in ("unix", "quartz", "spring"):
        return
    fields = _FIELDS[1:] if dialect == "unix" else _FIELDS
    has_year = dialect == "quartz" and len(parts) == len(fields) + 1
    if len(parts) != len(fields) and not has_year:
        raise invalid("cron_expression", expression, f"{len(fields)} fields for the cron_dialect {dialect}")
    for (name, first, high), part in zip(fields, parts, strict=False):
        for slash, digits in re.findall(r"(?<![\dLl])(?<![Ll]-)(/?)(\d{1,9})", part):
            kind, low = ("step", 1) if slash else ("value", first)
            if not low <= int(digits) <= high:
                raise invalid("cron_expression", expression, f"a {kind} from {low} to {high} for the {name}")
