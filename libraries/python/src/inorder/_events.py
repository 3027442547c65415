import hashlib
import re
from dataclasses import dataclass
from datetime import datetime
from typing import Any, Generic, TypedDict
from uuid import UUID

from typing_extensions import TypeVar

from ._errors import InvalidRequest

Id = str | UUID | int
Payload_co = TypeVar("Payload_co", covariant=True, default=Any)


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


def new_id(name: str, value: Id) -> str:
    """Also refuses an ID that was made from a missing value, under which unrelated events would meet."""
    if re.search(r"(^|[:/_.#-])None($|[:/_-])", text := checked_id(name, value)):
        raise InvalidRequest(f"{name} is {text!r}, so a part of it is missing. For a generated ID, flush or save first")
    return text
