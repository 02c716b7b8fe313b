"""Maps the arguments of a function to a job's payload and back."""

import inspect
from collections.abc import Callable, Mapping, Sequence
from functools import cached_property, partial
from typing import Any

from ._defaults_label import DefaultedFields, IgnorableFields
from ._errors import ConversionError
from ._values import decode, encode, resolve, result_hint, signature_of


class Parameters:
    """The payload is an object keyed by parameter name. A sole positional-only parameter is the payload itself."""

    def __init__(self, task: str, function: Callable[..., Any]) -> None:
        self._task = task
        self._hints: dict[str, Any] = {}
        self._function = function
        self._signature = signature_of(function)
        self._all = self._signature.parameters
        by_kind = {each.kind: name for name, each in self._all.items()}
        self._whole = by_kind.get(inspect.Parameter.POSITIONAL_ONLY) if len(self._all) == 1 else None
        self._args = by_kind.get(inspect.Parameter.VAR_POSITIONAL)
        self._kwargs = by_kind.get(inspect.Parameter.VAR_KEYWORD)

    # Hints are read on first use, because they can name classes that follow the function.
    @cached_property
    def result(self) -> Any:
        return result_hint(self._function)

    def _hint(self, name: str) -> Any:
        if name not in self._hints:
            hint = resolve(self._function, self._all[name].annotation)
            self._hints[name] = list.__class_getitem__(hint) if name == self._args else hint
        return self._hints[name]

    def _convert(self, convert: Callable[[object, Any, str], Any], name: str, value: object) -> Any:
        parameter = name if name in self._all else self._kwargs
        if parameter is None:
            raise ConversionError(f"{self._task}: unknown argument {name!r}; expected {', '.join(self._all) or 'none'}")
        if value is None and self._all[parameter].default is None:
            return None
        return convert(value, self._hint(parameter), f"{self._task}: the argument {name}")

    def payload(
        self, args: Sequence[object], kwargs: Mapping[str, object], defaulted: DefaultedFields, *, is_own: bool
    ) -> Any:
        try:
            # This finds a misspelled name, which `bind` would report as a missing argument.
            self._signature.bind_partial(*args, **kwargs)
            arguments = self._signature.bind(*args, **kwargs).arguments
        except TypeError as error:
            is_wrapped = hasattr(self._function, "__wrapped__")
            advice = ". If a decorator supplies arguments, call its function from a plain task" if is_wrapped else ""
            raise ConversionError(f"{self._task}: {error}{advice}") from None
        for name, value in arguments.pop(self._kwargs or "", {}).items():
            if name in self._all and name != self._kwargs:
                raise ConversionError(f"{self._task}: the keyword {name!r} is also a positional parameter's name")
            arguments[name] = value
        write = partial(encode, tags=is_own, reader_has_defaults=is_own, on_record=defaulted.add if is_own else None)
        fields = {name: self._convert(write, name, value) for name, value in arguments.items()}
        if self._whole and fields.get(self._whole, ...) is None:
            parameter = self._all[self._whole]
            if parameter.default is not None and parameter.default is not parameter.empty:
                raise ConversionError(
                    f"{self._task}: the argument {self._whole} is None, which would arrive as its default, because it "
                    "is the whole payload; make None the default, or remove the / from the signature"
                )
        return fields.get(self._whole) if self._whole else fields

    def arguments(self, payload: Any, ignorable: IgnorableFields | None = None) -> tuple[list[Any], dict[str, Any]]:
        if self._whole and (payload is not None or self._all[self._whole].default is inspect.Parameter.empty):
            payload = {self._whole: payload}
        if not isinstance(payload, dict | None):
            raise ConversionError(
                f"{self._task}: the payload is a {type(payload).__name__}; expected an object with the arguments. "
                "To accept any payload, declare one positional-only parameter"
            )
        read = partial(decode, may_ignore=ignorable)
        kwargs = {name: self._convert(read, name, value) for name, value in (payload or {}).items()}
        args = []
        for name, each in self._all.items():
            if name == self._args:
                args.extend(kwargs.pop(name, ()))
            elif name not in kwargs and name != self._kwargs and each.default is each.empty:
                raise ConversionError(f"{self._task}: the payload lacks the argument {name!r}")
            elif each.kind == each.POSITIONAL_ONLY or (self._args and each.kind == each.POSITIONAL_OR_KEYWORD):
                args.append(kwargs.pop(name, each.default))
        return args, kwargs
