"""The package's functions on Django's connection. `using` names another alias than that of the setting INORDER."""

from typing import Any, Unpack

from django.db import connections

from .. import _outbox
from .._events import Flow, Id, Options, RecordedEvent
from ._settings import setting


def connection(using: str | None) -> Any:
    return connections[using or setting("DATABASE")]


def append(
    flow_id: Id,
    kind: str,
    payload: object = None,
    *,
    using: str | None = None,
    savepoint: bool = False,
    **options: Unpack[Options],
) -> int:
    """Appends an event if the enclosing `atomic` commits, and returns its seq."""
    db = connection(using)
    return _outbox.append(db, flow_id, kind, payload, outbox=setting("OUTBOX"), savepoint=savepoint, **options)


def read_flow(flow_id: Id, flow_type: str, *, using: str | None = None) -> Flow:
    """Returns a flow's seq, state and legal next events. A flow without events is at seq 0."""
    return _outbox.read_flow(connection(using), flow_id, flow_type, outbox=setting("OUTBOX"))


def read_events(flow_id: Id, after_seq: int = 0, *, using: str | None = None) -> list[RecordedEvent]:
    """Returns all of a flow's stored events after a seq, in order."""
    return _outbox.read_events(connection(using), flow_id, after_seq, outbox=setting("OUTBOX"))
