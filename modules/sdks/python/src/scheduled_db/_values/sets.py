"""Sets that iterate alike in every process, although each process hashes strings with its own seed."""

import dataclasses
from collections.abc import Callable, Iterable, Iterator
from datetime import timedelta
from decimal import Decimal
from typing import Any
from uuid import UUID

_OPERATORS = [f"__{side}{name}__" for name in ("and", "or", "sub", "xor") for side in ("", "r")]


class SortedSet(set[Any]):
    def __iter__(self) -> Iterator[Any]:
        return iter(sorted(super().__iter__(), key=repr))

    def __repr__(self) -> str:
        return f"{{{', '.join(map(repr, self))}}}" if self else "set()"

    def pop(self) -> Any:
        self.remove(item := min(super().__iter__(), key=repr, default="pop from an empty set"))
        return item


class SortedFrozenSet(frozenset[Any]):
    def __iter__(self) -> Iterator[Any]:
        return iter(sorted(super().__iter__(), key=repr))

    def __repr__(self) -> str:
        return f"frozenset({SortedSet(self) or ''})"


def _keeping_order(kind: type, name: str) -> Callable[..., Any]:
    method = getattr(kind, name)
    return lambda *sets: result if (result := method(*sets)) is NotImplemented else kind(result)


for _kind in (SortedSet, SortedFrozenSet):
    for _name in (*_OPERATORS, "copy", "difference", "intersection", "symmetric_difference", "union"):
        setattr(_kind, _name, _keeping_order(_kind, _name))


def _has_fixed_hash(item: Any) -> bool:
    if isinstance(item, tuple | frozenset):
        return all(map(_has_fixed_hash, item))
    if dataclasses.is_dataclass(item) and type(item).__hash__ is not object.__hash__:
        return all(_has_fixed_hash(getattr(item, field.name)) for field in dataclasses.fields(item))
    return isinstance(item, int | float | UUID | Decimal | timedelta)


def stable_set(items: Iterable[Any], *, frozen: bool = False) -> Any:
    """Return a built-in set if its order is stable anyway, because stored steps may rely on that order."""
    plain = frozenset(items) if frozen else set(items)
    return plain if all(map(_has_fixed_hash, plain)) else (SortedFrozenSet if frozen else SortedSet)(plain)


def stable_frozenset(items: Iterable[Any]) -> Any:
    return stable_set(items, frozen=True)


def builtin_type(value: object) -> type:
    return type(value).__bases__[0] if isinstance(value, SortedSet | SortedFrozenSet) else type(value)
