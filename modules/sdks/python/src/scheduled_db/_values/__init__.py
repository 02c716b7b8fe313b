"""Converts values to and from JSON. Only type hints choose the application's classes; a payload never does."""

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
    reader_has_defaults: bool = False,
    omits_defaults: bool = False,
) -> Any:
    """Return a JSON copy of a value that `decode` can read. Errors begin with `subject`.

    Args:
        tags: Whether to tag the parts that plain JSON would change.
        reader_has_defaults: Whether to omit the unset fields of Pydantic models.
        omits_defaults: Whether to omit the fields of records that have their constant default.
    """
    conversion = Conversion(
        to_json=True, tags=tags, reader_has_defaults=reader_has_defaults, omits_defaults=omits_defaults
    )
    try:
        return conversion.convert(value, hint, subject)
    except RecursionError:
        raise ConversionError(f"{subject} contains itself, or is nested too deeply") from None


def decode(data: object, hint: Any, subject: str) -> Any:
    return DECODING.convert(data, hint, subject)


def decode_stored(data: object, hint: Any, subject: str) -> Any:
    """Like `decode`, but ignore unknown fields, which newer code may have stored before a rollback."""
    return _DECODING_STORED.convert(data, hint, subject)
