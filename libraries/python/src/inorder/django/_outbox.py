"""The package's functions on Django's connection. `using` names another alias than that of the setting INORDER."""

import threading
from typing import Any, Unpack

from django.core.signals import request_finished, request_started
from django.db import connections

from .. import _outbox
from .._adapters import atomic_depth, driver_for
from .._awaiting import finish
from .._events import Flow, Id, Options, RecordedEvent
from .._sql import forbid_commit
from ._settings import setting

_OTHER_ALIAS = (
    "An atomic block is open on the alias {!r}, but the event would commit with {!r}, even if that block rolls back."
    " Pass using= with the alias that has your rows and Inorder's schemas"
)
_thread = threading.local()


def _note_request(signal: object, **_: object) -> None:
    _thread.is_in_request = signal is request_started


request_started.connect(_note_request)
request_finished.connect(_note_request)


def _has_own_block(db: Any) -> bool:
    """The blocks of ATOMIC_REQUESTS do not count, because they roll back together."""
    return atomic_depth(db) > bool(db.settings_dict["ATOMIC_REQUESTS"] and getattr(_thread, "is_in_request", False))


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
    for other in () if using else connections.all(initialized_only=True):
        if other is not db and _has_own_block(other):
            finish(forbid_commit(driver_for(db, is_async=False)))
            raise RuntimeError(_OTHER_ALIAS.format(other.alias, db.alias))
    return _outbox.append(db, flow_id, kind, payload, outbox=setting("OUTBOX"), savepoint=savepoint, **options)


def read_flow(flow_id: Id, flow_type: str, *, using: str | None = None) -> Flow:
    """Returns a flow's seq, state and legal next events. A flow without events is at seq 0."""
    return _outbox.read_flow(connection(using), flow_id, flow_type, outbox=setting("OUTBOX"))


def read_events(flow_id: Id, after_seq: int = 0, *, using: str | None = None) -> list[RecordedEvent]:
    """Returns all of a flow's stored events after a seq, in order."""
    return _outbox.read_events(connection(using), flow_id, after_seq, outbox=setting("OUTBOX"))
