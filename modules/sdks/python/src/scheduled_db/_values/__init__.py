"""Converts values to and from JSON. Only type hints choose the application's classes; a payload never does."""

from collections.abc import Callable
from typing import Any

from .._errors import ConversionError
from .conversion import DECODING, Conversion
from .hints import resolve, result_hint, signature_of
from .scalars import TEXT_FORMS

__all__ = ["TEXT_FORMS", "decode", "decode_stored", "encode", "resolve", "result_hint", "signature_of"]

_DECODING_STORED = Conversion(to_json=False, ignores_unknown=True)


def encode(
    value: object,
    hint: Any,
    subject: str,
    *,
    tags: bool = False,
    tags_subsets: bool = False,
    reader_has_defaults: bool = False,
    on_record: Callable[[Any], None] | None = None,
) -> Any:
    """Return a JSON copy of a value that `decode` can read. Errors begin with `subject`.

    Args:
        tags: Whether to tag the parts that plain JSON would change.
        tags_subsets: Whether to also tag a union's member with defaults if a larger member reads its JSON.
        reader_has_defaults: Whether to omit the unset fields of Pydantic models.
        on_record: Gets each dataclass, named tuple and model that isn't inside a model.
    """
    conversion = Conversion(
        to_json=True, tags=tags, tags_subsets=tags_subsets, reader_has_defaults=reader_has_defaults, on_record=on_record
    )
    try:
        return conversion.convert(value, hint, subject)
    except RecursionError:
        raise ConversionError(f"{subject} contains itself, or is nested too deeply") from None


def decode(data: object, hint: Any, subject: str, may_ignore: Callable[[Any, str], bool] | None = None) -> Any:
    """Read JSON. An unknown field is an error, unless `may_ignore` accepts its class and its name."""
    is_nested = may_ignore and isinstance(data, dict | list)
    return (Conversion(to_json=False, may_ignore=may_ignore) if is_nested else DECODING).convert(data, hint, subject)


def decode_stored(data: object, hint: Any, subject: str) -> Any:
    """Like `decode`, but ignore unknown fields, which newer code may have stored before a rollback."""
    return _DECODING_STORED.convert(data, hint, subject)
