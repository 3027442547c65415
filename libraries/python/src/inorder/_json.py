"""Converts payloads to JSON and back. A value that would not survive that is an error."""

import json
import math
import re
from collections import deque
from collections.abc import Iterator
from dataclasses import is_dataclass
from decimal import Decimal
from functools import lru_cache
from typing import Any, NoReturn

from pydantic import BaseModel, TypeAdapter
from pydantic_core import to_json

from ._errors import InvalidRequest
from ._invalid import without_values

_ANY: TypeAdapter[Any] = TypeAdapter(Any)
_SEQUENCES = (list, tuple, set, frozenset, deque)
_LONG_NUMBER = re.compile(r"[:,\[]\s*-?(?:[\d.]{16}|[\d.]+[eE][+-]?\d{3})")


def payload_json(payload: object) -> str:
    """Serialises a dict, a dataclass or a Pydantic model. A string is taken as JSON text."""
    payload = {} if payload is None else payload
    try:
        if not isinstance(payload, str):
            # A generator in the payload gives its items only to the first dump.
            value, original = (_ANY.dump_python(payload, mode=mode, by_alias=True) for mode in ("json", "python"))
            payload = _json(value, original, _fields_with_serializers(payload))
        json.loads(payload.encode(), parse_constant=_refuse)  # Other text could add members to a request.
    except (ValueError, RecursionError) as error:
        raise InvalidRequest(f"the payload is not JSON: {error}") from None
    return payload


def _refuse(number: object) -> NoReturn:
    raise ValueError(f"it has the number {number}")


def _json(value: object, original: object, custom: set[str]) -> str:
    """Writes what Pydantic has made of the original, except in the fields that have their own serializers."""
    if isinstance(original, Decimal) and value == str(original):  # A schema's "type: number" would refuse a string.
        return f"{original:f}" if abs(original.adjusted()) < 1000 else str(original)
    if value is None and isinstance(original, float) and not math.isfinite(original):
        _refuse(original)
    if isinstance(value, dict):
        members = original if isinstance(original, dict) else {}
        if not all(isinstance(key, str) for key in members):
            if len(value) < len(members):
                raise ValueError("two keys of a dict have the same text")
            members = dict(zip(value, members.values(), strict=False))
        members = {key: item for key, item in members.items() if key not in custom}
        texts = (f"{to_json(key).decode()}:{_json(item, members.get(key), custom)}" for key, item in value.items())
        return "{" + ",".join(texts) + "}"
    if isinstance(value, list):
        items = original if isinstance(original, _SEQUENCES) and len(original) == len(value) else value
        return "[" + ",".join(_json(item, was, custom) for item, was in zip(value, items, strict=True)) + "]"
    return to_json(value).decode()


def _fields_with_serializers(value: object) -> set[str]:
    """Returns the names of the fields that have a serializer for JSON."""
    if isinstance(value, (dict, *_SEQUENCES)):
        items = value.values() if isinstance(value, dict) else value
        return {name for item in items for name in _fields_with_serializers(item)}
    return _of_class(value.__class__) if isinstance(value, BaseModel) or is_dataclass(value) else set()


@lru_cache(maxsize=1000)
def _of_class(model: Any) -> set[str]:
    def search(schema: object, field: str) -> Iterator[str]:
        if isinstance(schema, dict):
            field = schema.get("serialization_alias") or (schema["name"] if schema.get("type") == "dataclass-field" else field)
            if str(schema.get("when_used")).startswith("json"):
                yield field
            for key, inner in schema.items():
                yield from search(inner, key if isinstance(inner, dict) and inner.get("type") == "model-field" else field)
        elif isinstance(schema, list | tuple):
            for inner in schema:
                yield from search(inner, field)

    return set(filter(None, search(getattr(model, "__pydantic_core_schema__", None), "")))


def _number(text: str) -> float | Decimal:
    return number if Decimal(repr(number := float(text))) == Decimal(text) else Decimal(text)


def loads(text: str | bytes) -> Any:
    """Parses JSON. A number that a float would round becomes a Decimal."""
    return json.loads(text, parse_float=_number)


def parsed_payload(adapter: TypeAdapter[Any], text: str) -> Any:
    with without_values("the payload"):
        # Pydantic's own parser rounds every fraction to a float, also for a Decimal field.
        if not _LONG_NUMBER.search(text):
            return adapter.validate_json(text)
        tree = loads(text)
        inexact = {str(leaf) for _, leaf in _leaves(tree) if isinstance(leaf, Decimal)}
        payload = adapter.validate_json(json.dumps(tree, default=str) if inexact else text)
        if any(isinstance(leaf, str) and leaf in inexact for _, leaf in _leaves(_dumped(adapter, payload))):
            payload = adapter.validate_python(tree, strict=False)  # Without a type, the number has stayed a string.
    if path := _rounded(tree, _dumped(adapter, payload)):
        raise ValueError(f"the payload is invalid: {path:.300}: a float would round this number; declare a Decimal")
    return payload


def _dumped(adapter: TypeAdapter[Any], payload: object) -> object:
    return adapter.dump_python(payload, warnings=False)


def _rounded(tree: object, parsed: object) -> str | None:
    """Returns the path of a number that has become an inexact float. Aliases may have moved it anywhere."""
    texts = {path: str(number) for path, number in _leaves(tree) if type(number) in (int, float, Decimal)}
    inexact = {float(text): path for path, text in texts.items() if isinstance(_number(text), Decimal)}
    exact = {number for text in texts.values() if isinstance(number := _number(text), float)}
    floats = (number for _, number in _leaves(parsed) if isinstance(number, float) and number not in exact)
    return next(filter(None, map(inexact.get, floats)), None)


def _leaves(value: object, path: str = "") -> Iterator[tuple[str, object]]:
    if isinstance(value, (dict, *_SEQUENCES)):
        for key, item in value.items() if isinstance(value, dict) else enumerate(value):
            yield from _leaves(item, f"{path}/{key}")
    else:
        yield path, value
