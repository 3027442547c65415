"""Describes invalid data by path and rule. The validators' own messages quote it, and would put payloads into logs."""

import sys
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from itertools import islice
from typing import Any

from pydantic import ValidationError

_FAULTS = 5
_CAUSES = 100
# The members of Pydantic's context that come from the model. Others, such as "tag" and "error", come from the data.
_BOUNDS = {"gt", "ge", "lt", "le", "multiple_of", "min_length", "max_length", "max_digits", "decimal_places"}
_BOUNDS |= {"whole_digits", "pattern", "expected", "expected_tags"}
# The messages of these keywords name only members.
_OF_MEMBERS = ("required", "dependentRequired", "additionalProperties", "unevaluatedProperties")


def schema_fault(error: Any) -> str:
    """Returns the path and the rule of an error of jsonschema."""
    keyword, bound = error.validator, error.validator_value
    if keyword in _OF_MEMBERS:
        rule = error.message
    elif keyword in ("type", "enum", "const") or (keyword and not isinstance(bound, dict | list)):
        rule = f"violates {keyword}: {bound}"
    else:
        rule = f"violates {keyword}" if keyword else "is not allowed"
    return f"{_pointer(error.absolute_path)}: {rule:.300}"


@contextmanager
def without_values(decoded: str = "") -> Iterator[None]:
    """Replaces an error that a validator has caused with a ValueError, which has its traceback but no cause.

    If the block only decodes something, name that. Any error is then replaced, because a model's own code can raise.
    """
    try:
        yield
    except Exception as error:
        faults = next(filter(None, map(_faults, islice(_causes(error), _CAUSES))), None)
        if not (faults or decoded):
            raise
        raised = type(error).__name__
        safe = ValueError(f"{decoded or 'a value'} is invalid: {faults} ({raised})" if faults else f"{decoded} caused {raised}")
        try:
            raise safe.with_traceback(error.__traceback__) from None
        finally:
            safe.__context__ = None


def _causes(error: BaseException) -> Iterator[BaseException]:
    found = [error]
    for each in found:
        yield each
        cause = each.__cause__ if each.__suppress_context__ else each.__context__
        found += [cause] if cause else []
        found += each.exceptions if isinstance(each, BaseExceptionGroup) else []


def _faults(error: BaseException) -> str | None:
    if isinstance(error, ValidationError):
        return "; ".join(map(_model_fault, error.errors()[:_FAULTS]))
    # It is imported only when it is needed.
    return schema_fault(error) if isinstance(error, getattr(sys.modules.get("jsonschema"), "ValidationError", ())) else None


def _model_fault(fault: Any) -> str:
    bounds = "".join(f", {name}={value}" for name, value in fault.get("ctx", {}).items() if name in _BOUNDS)
    return f"{_pointer(fault['loc']) or '/'}: {fault['type']}{bounds:.300}"


def _pointer(path: Iterable[object]) -> str:
    return "".join(f"/{step}" for step in path)[:300]
