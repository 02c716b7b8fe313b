"""Converts a value by its type hint.

Wherever the reader has a choice or runs the application's code, the writer reads its own JSON back: in unions, keys,
sets, enums, constructors and Pydantic models. The other conversions are reversible.
"""

import dataclasses
import json
import reprlib
import sys
import types
import typing
from collections import abc, deque
from collections.abc import Callable
from enum import Enum
from typing import Any, get_args, get_origin

from .._errors import ConversionError
from . import models, records, unions
from .comparison import is_same
from .hints import UNIONS, class_of, discriminators_of, fields_of, name_of, required_keys, substitute
from .scalars import JSON_TYPES, TEXT_FORMS, mismatch, read_primitive, read_text, write_primitive, write_text
from .sets import SortedFrozenSet, SortedSet, builtin_type, stable_frozenset, stable_set
from .untyped import PLAIN, TAG, TAGGED, is_tagged, require_single_values, tagged

_COLLECTIONS: dict[Any, Callable[[Any], Any]] = {
    **{kind: kind for kind in (list, tuple, deque)},
    **dict.fromkeys((frozenset, SortedFrozenSet), stable_frozenset),
    **dict.fromkeys((abc.Sequence, abc.MutableSequence, abc.Collection, abc.Iterable), list),
    **dict.fromkeys((set, SortedSet, abc.Set, abc.MutableSet), stable_set),
}
_WRAPPERS = (typing.Annotated, typing.Required, typing.NotRequired, typing.Final)
_UNTYPED = (typing.TypeVar, typing.ForwardRef)


@dataclasses.dataclass(kw_only=True)
class Conversion:
    """One direction. Both share their walk through the hints, so that they accept the same shapes."""

    to_json: bool
    tags: bool = False
    tags_subsets: bool = False
    reader_has_defaults: bool = False
    on_record: Callable[[Any], None] | None = None
    ignores_unknown: bool = False
    # Decides on single unknown fields, by their class and name.
    may_ignore: Callable[[Any, str], bool] | None = None
    # Whether the value is in a set or a key, where a tuple must stay one.
    is_hashed: bool = False
    # Iterators by their ID, with their items, because a union or a record can write a value several times.
    consumed: dict[int, tuple[object, list[Any]]] = dataclasses.field(default_factory=dict)

    @property
    def reader(self) -> "Conversion":
        return DECODING

    def with_defaults(self) -> "Conversion":
        return dataclasses.replace(self, reader_has_defaults=False)

    def convert(self, value: Any, hint: Any, path: str) -> Any:
        if type(value) is hint and hint in JSON_TYPES:
            return value
        if hint is Any or hint is object or isinstance(hint, _UNTYPED):
            return self._untyped(value, path)
        if hint in (str, int, float, bool, None, types.NoneType):
            return (write_primitive if self.to_json else read_primitive)(value, hint or types.NoneType, path)
        kind, arguments = class_of(hint), get_args(hint)
        if kind in _WRAPPERS:
            return self.convert(value, arguments[0], path)
        if not self.to_json and is_tagged(value) and value[TAG] != "dict" and _is_tag_of(value[TAG], hint):
            value = value["value"]
        if isinstance(kind, typing.NewType):
            return self.convert(value, kind.__supertype__, path)
        if type(kind).__name__ == "TypeAliasType":
            variables = dict(zip(kind.__type_params__, arguments, strict=False))
            return self.convert(value, substitute(kind.__value__, variables), path)
        if kind in UNIONS:
            return unions.convert(self, value, hint, path)
        if kind is typing.Literal:
            return self._literal(value, arguments, path)
        if kind in TEXT_FORMS:
            return (write_text if self.to_json else read_text)(value, kind, path)
        if kind in _COLLECTIONS:
            return self._collection(value, kind, arguments, path)
        if kind in (dict, abc.Mapping, abc.MutableMapping):
            return self._mapping(value, arguments, path)
        if isinstance(kind, type) and issubclass(kind, Enum):
            return self._enum(value, kind, path)
        if hasattr(kind, "__get_pydantic_core_schema__") and "pydantic" in sys.modules:
            return self._model(value, kind, path)
        if dataclasses.is_dataclass(kind) or hasattr(kind, "__required_keys__") or hasattr(kind, "_field_defaults"):
            return self._record(value, kind, arguments, path)
        name = getattr(kind, "__name__", kind)
        raise ConversionError(f"{path} has the type {name}, which has no JSON form; use an ID or a dataclass")

    def _untyped(self, value: Any, path: str) -> Any:
        if not self.to_json:
            return TAGGED.read(value, path)
        return (TAGGED if self.tags else PLAIN).write(value, path, self.is_hashed)

    def _literal(self, value: Any, choices: tuple[Any, ...], path: str) -> Any:
        for choice in choices:
            data = _PLAIN_ENCODING.convert(choice, type(choice), path)
            given, converted = (choice, data) if self.to_json else (data, choice)
            if value == given and isinstance(value, bool) == isinstance(given, bool):
                return converted
        raise mismatch(value, f"one of {list(choices)}", path)

    def _collection(self, value: Any, kind: Any, arguments: tuple[Any, ...], path: str) -> Any:
        if isinstance(value, str | bytes | abc.Mapping) or not isinstance(value, abc.Iterable):
            raise mismatch(value, kind, path)
        items = list(value)
        if self.to_json and isinstance(value, abc.Iterator):
            items = self.consumed.setdefault(id(value), (value, items))[1]
        is_fixed = kind is tuple and arguments and arguments[-1] is not ...
        hints = arguments if is_fixed else (arguments[:1] or (Any,)) * len(items)
        if len(hints) != len(items):
            raise mismatch(value, f"{len(hints)} items", path)
        writes_set = self.to_json and issubclass(kind, abc.Set)
        inner = dataclasses.replace(self, is_hashed=self.tags) if writes_set else self
        items = [inner.convert(item, hints[index], f"{path}[{index}]") for index, item in enumerate(items)]
        if not self.to_json:
            try:
                return _COLLECTIONS[kind](items)
            except TypeError:
                raise mismatch(items, "items whose type hint is hashable", path) from None
        if writes_set and any(isinstance(item, list | dict) for item in items):
            DECODING._collection(items, kind, arguments, path)
        # A repeated request must have the same content, whatever the hash seed of its process.
        return sorted(items, key=repr) if isinstance(value, set | frozenset) else items

    def _mapping(self, value: Any, arguments: tuple[Any, ...], path: str) -> Any:
        if not isinstance(value, abc.Mapping):
            raise mismatch(value, dict, path)
        (keys, values), subject = arguments or (Any, Any), f"a key of {path}"
        if self.to_json:
            require_single_values(value, path)
            return self._write_mapping(value, keys, values, path)
        if not is_tagged(value):
            return {
                self._read_key(key, keys, subject): self.convert(item, values, f"{path}[{key!r}]")
                for key, item in value.items()
            }
        if value[TAG] != "dict":
            raise mismatch(value, dict, path)
        pairs = self._collection(value["value"], list, (tuple.__class_getitem__((keys, values)),), path)
        try:
            return dict(pairs)
        except TypeError:
            raise mismatch(pairs, "keys whose type hint is hashable", path) from None

    def _write_mapping(self, value: abc.Mapping[Any, Any], keys: Any, values: Any, path: str) -> Any:
        """Return an object, or tagged pairs if an object's names would change the keys."""
        subject, pairs, names = f"a key of {path}", [], []
        key_writer = self if keys is str else dataclasses.replace(self, is_hashed=self.tags)
        for key, item in value.items():
            data = key_writer.convert(key, keys, subject)
            pairs.append([data, self.convert(item, values, f"{path}[{key!r}]")])
            name = data if isinstance(data, str) else json.dumps(data)
            if keys is str or self._is_name_of(name, data, keys, subject):
                names.append(name)
            elif not self.tags:
                raise mismatch(key, "a string, or a type hint with one type of key", subject)
        plain = {name: item for name, (_, item) in zip(names, pairs, strict=False)}
        if len(plain) == len(pairs) and not (self.tags and is_tagged(plain)):
            return plain
        if len(DECODING._mapping(tagged("dict", pairs), (keys, values), path)) < len(pairs):
            raise mismatch(value, "keys that stay distinct", path)
        return tagged("dict", pairs)

    @staticmethod
    def _is_name_of(name: str, data: Any, hint: Any, path: str) -> bool:
        read = DECODING._read_key(name, hint, path)
        try:
            hash(read)
        except TypeError:
            return False
        return is_same(read, DECODING.convert(data, hint, path))

    def _read_key(self, key: str, hint: Any, path: str) -> Any:
        try:
            return self.convert(key, hint, path)
        except ConversionError as error:
            try:
                return self.convert(json.loads(key), hint, path)
            except ValueError:
                raise error from None

    def _enum(self, value: Any, kind: type[Enum], path: str) -> Any:
        given = value if self.to_json else TAGGED.read(value, path)
        if isinstance(given, list) and all(each.value != given for each in kind):
            given = tuple(given)
        try:
            member = kind(given)
        except (TypeError, ValueError):
            raise mismatch(value, f"one of {[each.value for each in kind]}", path) from None
        if not self.to_json:
            return member
        data = (TAGGED if self.tags else PLAIN).write(member.value, path)
        if type(data) not in JSON_TYPES and DECODING._enum(data, kind, path) is not member:
            raise mismatch(value, "a member whose value has its own JSON", path)
        return data

    def _model(self, value: Any, kind: Any, path: str) -> Any:
        if self.to_json and hasattr(kind, "model_fields") and not models.is_same_class(type(value), kind):
            raise _wrong_class(value, kind, path)
        if not self.to_json and is_tagged(value):  # A model would ignore both fields, and take its defaults.
            raise mismatch(value, kind, path)
        try:
            if not self.to_json:
                return models.read(value, kind, self.convert, self.may_ignore, ignores_unknown=self.ignores_unknown)
            encode = self.convert if self.tags else None
            data = models.write(value, kind, encode, DECODING.convert, reader_has_defaults=self.reader_has_defaults)
        except Exception as error:
            raise ConversionError(f"{path} is not a valid {kind.__name__}: {error}") from error
        if is_tagged(data):
            raise mismatch(value, f"a value without the field {TAG}", path)
        if self.on_record:
            self.on_record(value)
        return data

    def _record(self, value: Any, kind: Any, arguments: tuple[Any, ...], path: str) -> Any:
        hints = fields_of(kind, arguments)
        is_dict = issubclass(kind, dict)
        if self.to_json and not is_dict:
            return self._write_record(value, kind, hints, path)
        if not isinstance(value, dict):
            raise mismatch(value, kind, path)
        if self.ignores_unknown and not is_tagged(value):
            known = {name: item for name, item in value.items() if name in hints}
            # An instance is stored with all its fields, so data with none of them belongs to another class.
            value = known if known or is_dict or not hints else value
        elif self.may_ignore and not is_dict and not is_tagged(value):
            value = {name: item for name, item in value.items() if name in hints or not self.may_ignore(kind, name)}
        if unknown := [name for name in value if name not in hints]:
            raise ConversionError(f"{path} has the unknown field {unknown[0]!r}; expected {', '.join(hints) or 'none'}")
        if is_dict and (missing := required_keys(kind) - value.keys()):
            raise ConversionError(f"{path} lacks the field {min(missing)!r}")
        # A union's wrong member must fail before it converts its parts, or a tree would take exponential time.
        for name in discriminators_of(kind).intersection(value):
            self.convert(value[name], hints[name], f"{path}.{name}")
        fields = self._fields(value, hints, path)
        return fields if is_dict else records.construct(kind, fields, path)

    def _fields(self, fields: dict[str, Any], hints: dict[str, Any], path: str) -> dict[str, Any]:
        return {name: self.convert(item, hints[name], f"{path}.{name}") for name, item in fields.items()}

    def _write_record(self, value: Any, kind: Any, hints: dict[str, Any], path: str) -> Any:
        if builtin_type(value) != kind:
            raise _wrong_class(value, kind, path)
        try:
            fields = {name: getattr(value, name) for name in hints}
        except AttributeError as error:
            raise ConversionError(f"{path} lacks a field: {error}") from None
        if self.on_record:
            self.on_record(value)
        return _verified(self._fields(fields, hints, path), value, hints, path)


def _verified(data: dict[str, Any], record: Any, hints: dict[str, Any], path: str) -> dict[str, Any]:
    """Return a record's JSON, unless the reader's call of its constructor would fail or change a field."""
    kind: Any = type(record)
    if not records.only_assigns(kind):
        copy = records.construct(kind, DECODING._fields(data, hints, path), path)
        for name, hint in hints.items():
            given, arrived = getattr(record, name), getattr(copy, name, dataclasses.MISSING)
            if is_same(given, arrived) or is_same(DECODING.convert(data[name], hint, path), arrived):
                continue
            raise ConversionError(
                f"{path}.{name} is {reprlib.repr(given)}, but would arrive as {reprlib.repr(arrived)}; "
                f"expected the constructor of {kind.__name__} to keep the fields of an existing instance"
            )
    return data


def _wrong_class(value: object, kind: Any, path: str) -> ConversionError:
    advice = " itself, or a union that names the subclass" if isinstance(value, kind) else ""
    return mismatch(value, f"{kind.__name__}{advice}", path)


def _is_tag_of(name: object, hint: Any) -> bool:
    """Recognize a value that was stored while its hint was missing, or was a union."""
    return name in (name_of(hint), getattr(get_origin(hint), "__name__", ""))


DECODING = Conversion(to_json=False)
_PLAIN_ENCODING = Conversion(to_json=True)
