"""Checks a payload against a stored JSON Schema, with the producer's rules for numbers and patterns."""

import json
from collections.abc import Iterator
from decimal import Decimal
from fractions import Fraction
from functools import lru_cache
from itertools import islice
from typing import Any

import regex  # type: ignore[import-untyped]
from jsonschema import Draft202012Validator, ValidationError, validators
from referencing import Registry

_REPORTED_FAULTS = 5
_PATTERN_SECONDS = 2
_NUMBER_DIGITS = 400  # The producer refuses longer numbers.

# A character class, an escape or the end of the text.
_TOKEN = regex.compile(r"\[\^?(?:\\.|[^\]\\])*\]|\\[pPu]\{[^}]*\}|(?:\\u\w{4})+|\\[pPc]?.|\$", regex.DOTALL)
_ESCAPE = regex.compile(r"\\u\{(\w+)\}|\\c([a-zA-Z])|\\u(d[89ab]..)\\u(d[c-f]..)|\\.", regex.DOTALL | regex.IGNORECASE)
_SPELLINGS = {"$": r"\Z", "[^]": r"[\s\S]", "[]": r"[^\s\S]"}


class _Number(Decimal):
    """Error messages show it as it was written."""

    def __repr__(self) -> str:
        return str(self)


def _number(text: str) -> int | Decimal:
    number = _Number(text)
    if abs(number.adjusted()) > _NUMBER_DIGITS and number:
        raise OverflowError(f"a number has more than {_NUMBER_DIGITS} digits")
    return int(number) if number == number.to_integral_value() else number


def _character(escape: Any) -> str:
    braced, control, high, low = escape.groups()
    if high:
        return bytes.fromhex(high + low).decode("utf-16-be")
    return f"\\U{int(braced, 16) if braced else ord(control) % 32:08x}" if braced or control else str(escape[0])


def _translated(pattern: str) -> str:
    """Turns JavaScript's syntax into Python's. Only \\p means more than ASCII."""

    def translate(token: Any) -> str:
        text = _SPELLINGS.get(token[0]) or str(_ESCAPE.sub(_character, token[0]))
        return f"(?u:{text})" if r"\p" in text.lower() else text

    return f"(?a:{_TOKEN.sub(translate, pattern)})"


def _pattern(validator: Any, pattern: str, value: object, schema: object) -> Iterator[ValidationError]:
    if isinstance(value, str) and not regex.search(_translated(pattern), value, timeout=_PATTERN_SECONDS):
        yield ValidationError(f"{value!r} does not match {pattern}")


def _multiple_of(validator: Any, step: int | Decimal, value: Any, schema: object) -> Iterator[ValidationError]:
    if validator.is_type(value, "number") and Fraction(value) % Fraction(step):
        yield ValidationError(f"{value} is not a multiple of {step}")


_Validator: Any = validators.extend(  # type: ignore[no-untyped-call]
    Draft202012Validator, {"pattern": _pattern, "multipleOf": _multiple_of}
)


def _prepared(members: dict[str, Any]) -> dict[str, Any]:
    if isinstance(members.get("$schema"), str):  # The library would switch back to its own validator.
        del members["$schema"]
    if isinstance(named := members.get("patternProperties"), dict):
        members["patternProperties"] = {_translated(pattern): schema for pattern, schema in named.items()}
    return members


@lru_cache(maxsize=256)
def _versions(definition: str, kind: str) -> dict[str, Any]:
    events = json.loads(definition, parse_float=_number, object_hook=_prepared).get("events") or {}
    schemas = events.get(kind.partition(".")[2]) or {}
    # The empty registry fetches nothing from the network.
    return {version: _Validator(schema, registry=Registry()) for version, schema in schemas.items()}


def faults(definition: str, kind: str, version: int, payload: str) -> list[str]:
    """Returns how a payload violates its schema. An unknown kind or version is left to the producer."""
    if not (validator := _versions(definition, kind).get(str(version))):
        return []
    try:
        errors = list(islice(validator.iter_errors(json.loads(payload, parse_float=_number)), _REPORTED_FAULTS))
    except (TimeoutError, OverflowError, RecursionError) as error:
        return [f"/payload cannot be validated: {error}"]
    return [f"{'/'.join(map(str, ['/payload', *each.absolute_path])):.300}: {each.message:.300}" for each in errors]
