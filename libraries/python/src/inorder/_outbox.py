"""Appends and reads in the caller's PostgreSQL transaction. `outbox` names the producer's schema."""

import json
from typing import Any

from typing_extensions import Unpack

from ._events import Flow, Id, Options, RecordedEvent, checked_id, payload_json
from ._handlers import current_traceparent, note_append
from ._sql import query, query_async, quoted, reading, require_transaction

_APPEND = """SELECT {}.append(:flow_id, :kind, CAST(:payload AS text), :event_id,
    CAST(:expected_seq AS bigint), CAST(:schema AS integer), :traceparent)"""
_READ_FLOW = "SELECT to_json(flow)::text FROM {}.read_flow(:flow_id, :value) AS flow"
_READ_EVENTS = "SELECT to_json(event)::text FROM {}.read_events(:flow_id, CAST(:value AS bigint)) AS event"


def append(
    db: Any, flow_id: Id, kind: str, payload: object = None, *, outbox: str = "outbox", **options: Unpack[Options]
) -> int:
    """Appends an event if the transaction commits, and returns its seq. After `Refused`, roll the transaction back."""
    require_transaction(db)
    [seq] = query(db, _APPEND.format(quoted(outbox)), **arguments(flow_id, kind, payload, **options))
    note_append()
    return int(seq)


async def append_async(
    db: Any, flow_id: Id, kind: str, payload: object = None, *, outbox: str = "outbox", **options: Unpack[Options]
) -> int:
    """Does what `append` does, on an asynchronous connection or session."""
    if hasattr(db, "run_sync"):
        await db.run_sync(require_transaction)
    else:
        require_transaction(db)
    [seq] = await query_async(db, _APPEND.format(quoted(outbox)), **arguments(flow_id, kind, payload, **options))
    return int(seq)


def read_flow(db: Any, flow_id: Id, flow_type: str, *, outbox: str = "outbox") -> Flow:
    """Returns a flow's seq, state and legal next events. A flow without events is at seq 0."""
    return Flow(**_read(db, _READ_FLOW.format(quoted(outbox)), flow_id, flow_type)[0])


async def read_flow_async(db: Any, flow_id: Id, flow_type: str, *, outbox: str = "outbox") -> Flow:
    """Does what `read_flow` does, on an asynchronous connection or session."""
    return Flow(**(await _read_async(db, _READ_FLOW.format(quoted(outbox)), flow_id, flow_type))[0])


def read_events(db: Any, flow_id: Id, after_seq: int = 0, *, outbox: str = "outbox") -> list[RecordedEvent]:
    """Returns all of a flow's stored events after a seq, in order."""
    return [RecordedEvent(**row) for row in _read(db, _READ_EVENTS.format(quoted(outbox)), flow_id, after_seq)]


async def read_events_async(db: Any, flow_id: Id, after_seq: int = 0, *, outbox: str = "outbox") -> list[RecordedEvent]:
    """Does what `read_events` does, on an asynchronous connection or session."""
    rows = await _read_async(db, _READ_EVENTS.format(quoted(outbox)), flow_id, after_seq)
    return [RecordedEvent(**row) for row in rows]


def _read(db: Any, sql: str, flow_id: Id, value: object) -> list[Any]:
    with reading(db):
        return list(map(json.loads, query(db, sql, flow_id=checked_id("flow_id", flow_id), value=value)))


async def _read_async(db: Any, sql: str, flow_id: Id, value: object) -> list[Any]:
    async with reading(db):
        return list(map(json.loads, await query_async(db, sql, flow_id=checked_id("flow_id", flow_id), value=value)))


def arguments(
    flow_id: Id,
    kind: str,
    payload: object,
    *,
    event_id: Id | None = None,
    expected_seq: int | None = None,
    schema: int = 1,
    traceparent: str | None = None,
) -> dict[str, Any]:
    """Returns the values of an append, in SQL or over HTTP."""
    return {
        "flow_id": checked_id("flow_id", flow_id),
        "kind": kind,
        "payload": payload_json(payload),
        "event_id": None if event_id is None else checked_id("event_id", event_id),
        "expected_seq": expected_seq,
        "schema": schema,
        "traceparent": traceparent or current_traceparent(),
    }
