"""Converts payloads to JSON and back. A value that would not survive that is an error."""

import json
import math
import re
from decimal import Decimal
from typing import Any

from pydantic import TypeAdapter
from pydantic_core import to_json

from ._errors import InvalidRequest
from ._invalid import without_values

_ANY: TypeAdapter[Any] = TypeAdapter(Any)
_LONG_NUMBER = re.compile(r"[\d.]{17}|\d[eE][+-]?\d{3}")


def payload_json(payload: object) -> str:
    """Serialises a dict, a dataclass or a Pydantic model. A string is taken as JSON text."""
    payload = {} if payload is None else payload
    try:
        if not isinstance(payload, str):
            original = _ANY.dump_python(payload, by_alias=True)
            payload = _json(_ANY.dump_python(payload, mode="json", by_alias=True), original)
        json.loads(payload.encode(), parse_constant=int)  # Other text could add members to a request. int refuses NaN.
    except (ValueError, RecursionError) as error:
        raise InvalidRequest(f"the payload is not JSON: {error}") from None
    return payload


def _json(value: object, original: object) -> str:
    """Writes what Pydantic has made of the original. A serializer for JSON may have given it another shape."""
    if isinstance(original, Decimal) and value == str(original):  # A schema's "type: number" would refuse a string.
        return f"{original:f}" if abs(original.adjusted()) < 1000 else str(original)
    if value is None and isinstance(original, float) and not math.isfinite(original):
        raise ValueError(f"it has the number {original}")
    if isinstance(value, dict):
        members = original if isinstance(original, dict) else {}
        if not all(isinstance(key, str) for key in members):
            if len(value) < len(members):
                raise ValueError("two keys of a dict have the same text")
            members = dict(zip(value, members.values(), strict=False))
        return "{" + ",".join(f"{_json(key, None)}:{_json(item, members.get(key))}" for key, item in value.items()) + "}"
    if isinstance(value, list):
        items = original if isinstance(original, list | tuple) and len(original) == len(value) else value
        return "[" + ",".join(map(_json, value, items)) + "]"
    return to_json(value).decode()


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
        is_exact = (tree := loads(text)) == json.loads(text)
        payload = adapter.validate_json(text) if is_exact else adapter.validate_python(tree, strict=False)
    if path := _rounded(tree, adapter.dump_python(payload, by_alias=True, warnings=False)):
        raise ValueError(f"the payload is invalid: {path:.300}: a float would round this number; declare a Decimal")
    return payload


def _rounded(exact: object, parsed: object, path: str = "") -> str | None:
    """Returns the path of the first number that has become another one."""
    if isinstance(exact, dict) and isinstance(parsed, dict):
        named = {str(key): item for key, item in parsed.items()}
        inner = (_rounded(item, named.get(key), f"{path}/{key}") for key, item in exact.items())
    elif isinstance(exact, list) and isinstance(parsed, list | tuple):
        inner = (_rounded(*pair, f"{path}/{index}") for index, pair in enumerate(zip(exact, parsed, strict=False)))
    else:
        is_converted = isinstance(parsed, float) and isinstance(exact, Decimal | int)
        return path if is_converted and exact != Decimal(repr(parsed)) else None
    return next(filter(None, inner), None)
