"""Checks a payload against a stored JSON Schema, with the producer's rules for numbers and patterns."""

import json
import re
from collections.abc import Iterator
from decimal import Decimal
from fractions import Fraction
from functools import lru_cache, partial
from itertools import islice, product
from typing import Any

import regex  # type: ignore[import-untyped]
from jsonschema import Draft202012Validator, ValidationError, validators
from referencing import Registry
from referencing.exceptions import Unresolvable

from ._invalid import schema_fault

_REPORTED_FAULTS = 5
_PATTERN_SECONDS = 2
_NUMBER_DIGITS = 400  # The producer refuses longer numbers.

# Quoted text, a character class, an escape, a count, a brace that is no count, or the end of the text.
_TOKEN = regex.compile(
    r"\\Q.*?(?:\\E|\Z)|\[\^?\]?(?:\[:\^?[a-z]+:\]|\\.|[^\]\\])*\]|\[\^?\]"
    r"|\\[pPux]\{[^}]*\}|(?:\\u\w{4})+|\\[pPc]?.|\{\d+(?:,\d*)?\}|[{$]",
    regex.DOTALL,
)
_ESCAPE = regex.compile(r"(?is)\\[ux]\{(\w+)\}|\\c([a-z])|\\u(d[89ab]..)\\u(d[c-f]..)|\\.")
_RANGES = {r"\d": "0-9", r"\w": "_0-9A-Za-z", r"\s": r" \f\r\t-\n"}
_SPELLINGS = {"$": r"\Z", "{": r"\{", "[^]": r"[\s\S]", "[]": r"[^\s\S]", r"\S": r"[^ \f\r\t\n]"}
_SPELLINGS |= {escape: f"[{ranges}]" for escape, ranges in _RANGES.items()}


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
    if braced or control:
        return f"\\U{int(braced, 16) if braced else ord(control) % 32:08x}"
    return str(_RANGES.get(escape[0], escape[0]))


@lru_cache(maxsize=1024)
def _translated(pattern: str) -> str:
    """Turns JavaScript's syntax into Python's. Only \\p means more than ASCII."""

    def translate(token: Any) -> str:
        if token[0].startswith(r"\Q"):
            return str(regex.escape(token[0][2:].removesuffix(r"\E")))
        text = _SPELLINGS.get(token[0]) or str(_ESCAPE.sub(_character, token[0]))
        return f"(?u:{text})" if r"\p" in text.lower() else text

    return f"(?a:{_TOKEN.sub(translate, pattern)})"


def _matches(pattern: str, text: str) -> bool:
    return bool(regex.search(_translated(pattern), text, timeout=_PATTERN_SECONDS))


def _pattern(validator: Any, pattern: str, value: object, schema: object) -> Iterator[ValidationError]:
    if isinstance(value, str) and not _matches(pattern, value):
        yield ValidationError(f"does not match {pattern}")


def _pattern_properties(validator: Any, patterns: Any, value: Any, schema: object) -> Iterator[ValidationError]:
    for pattern, name in product(patterns, value) if isinstance(value, dict) else ():
        if _matches(pattern, name):
            yield from validator.descend(value[name], patterns[pattern], path=name)


def _other_properties(keyword: str, validator: Any, allowed: object, value: object, schema: Any) -> Any:
    """Lists the names that match a pattern as properties, because the library would read it as Python's."""
    pairs = product(schema.get("patternProperties", ()), value) if isinstance(value, dict) else ()
    named = {name: True for pattern, name in pairs if _matches(pattern, name)} | schema.get("properties", {})
    listed = schema | {"properties": named, "patternProperties": {}}
    return Draft202012Validator.VALIDATORS[keyword](validator, allowed, value, listed)


def _multiple_of(validator: Any, step: int | Decimal, value: Any, schema: object) -> Iterator[ValidationError]:
    if validator.is_type(value, "number") and Fraction(value) % Fraction(step):
        yield ValidationError(f"is not a multiple of {step}")


_KEYWORDS = {"pattern": _pattern, "patternProperties": _pattern_properties, "multipleOf": _multiple_of} | {
    keyword: partial(_other_properties, keyword) for keyword in ("additionalProperties", "unevaluatedProperties")
}
_Validator: Any = validators.extend(Draft202012Validator, _KEYWORDS)  # type: ignore[no-untyped-call]


def _prepared(members: dict[str, Any]) -> dict[str, Any]:
    if str(members.get("$schema")).startswith(("http://json-schema.org/", "https://json-schema.org/")):
        del members["$schema"]  # The library would switch back to its own validator.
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
    except (re.error, regex.error, Unresolvable) as error:  # The producer has accepted this schema.
        return [f"/payload cannot be validated in Python ({error}); change the schema, or append with a Producer"]
    return [f"/payload{schema_fault(each)}" for each in errors]
