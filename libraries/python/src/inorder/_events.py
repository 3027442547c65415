import hashlib
import json
import re
from dataclasses import dataclass
from datetime import datetime
from decimal import Decimal
from typing import Any, Generic, TypedDict
from uuid import UUID

from pydantic import TypeAdapter
from pydantic_core import to_json, to_jsonable_python
from typing_extensions import TypeVar

from ._errors import InvalidRequest
from ._invalid import without_values

Id = str | UUID | int
Payload_co = TypeVar("Payload_co", covariant=True, default=Any)
_ANY: TypeAdapter[Any] = TypeAdapter(Any)


class Options(TypedDict, total=False):
    """The optional arguments of an append."""

    event_id: Id | None
    expected_seq: int | None
    schema: int
    traceparent: str | None


@dataclass(frozen=True)
class Flow:
    """Where a flow stands. `legal` has the kinds that may come next, and is None if any may."""

    seq: int
    state: str
    legal: list[str] | None


@dataclass(frozen=True)
class RecordedEvent:
    """A committed event, as its producer stores it."""

    seq: int
    event_id: str
    kind: str
    schema: int
    payload: dict[str, Any]


@dataclass(frozen=True)
class Event(Generic[Payload_co]):
    """An event for a handler. `json` is the payload's exact text.

    `replayed_at` is the time of the replay that hands it out, if one does. `is_history` is then true, unless the
    subscription had missed or skipped the event. For history, update your tables, but send no mail again.
    """

    flow_id: str
    seq: int
    event_id: str
    kind: str
    schema: int
    payload: Payload_co
    json: str = "{}"
    source: str | None = None
    committed_at: datetime | None = None
    traceparent: str | None = None
    attempt: int = 1
    replayed_at: datetime | None = None
    is_history: bool = False

    def idempotency_key(self, purpose: str) -> str:
        """Returns a key that is the same in every attempt. `purpose` tells the calls for one event apart."""
        text = f"{self.source or ''}\n{self.flow_id}\n{self.seq}\n{self.event_id}\n{purpose}"
        return hashlib.sha256(text.encode()).hexdigest()[:32]


def checked_id(name: str, value: Id) -> str:
    text = str(value)
    if (
        isinstance(value, Id)
        and text not in (".", "..")
        and re.fullmatch("[^\0-\x1f\x7f-\x9f\ud800-\udfff]{1,255}", text)
    ):
        return text
    raise InvalidRequest(f"{name} is {value!r:.300}, but must be 1 to 255 characters without control characters")


def payload_json(payload: object) -> str:
    """Serialises a dict, a dataclass or a Pydantic model. A string is taken as JSON text."""
    payload = {} if payload is None else payload
    try:
        text = payload if isinstance(payload, str) else _json(_ANY.dump_python(payload, by_alias=True))
        json.loads(text.encode(), parse_constant=int)  # Other text could add members to a request. int refuses NaN.
    except ValueError as error:
        raise InvalidRequest(f"the payload is not JSON: {error}") from None
    return text


class _ExactFloat(float):
    """Pydantic makes a Decimal from a float's `str`."""

    def __init__(self, text: str) -> None:
        self._text = text

    def __str__(self) -> str:
        return str(self._text)


def parsed_payload(adapter: TypeAdapter[Any], text: str) -> Any:
    with without_values("the payload"):
        payload = adapter.validate_json(text)
        if re.search(r"[:,\[]-?(?=\d+\.)[\d.]{17}", text):  # Pydantic's own parser has rounded this number.
            return adapter.validate_python(json.loads(text, parse_float=_ExactFloat), strict=False)
        return payload


def _json(value: object) -> str:
    # Pydantic would write a Decimal as a string, which a schema's "type: number" refuses.
    if isinstance(value, Decimal):
        return f"{value:f}" if abs(value.adjusted()) < 1000 else str(value)
    if isinstance(value, dict):
        members = (f"{_json(str(to_jsonable_python(key)))}:{_json(item)}" for key, item in value.items())
        return "{" + ",".join(members) + "}"
    if isinstance(value, list | tuple):
        return "[" + ",".join(map(_json, value)) + "]"
    return to_json(value).decode()
