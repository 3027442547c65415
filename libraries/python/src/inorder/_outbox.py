"""Appends and reads in the caller's PostgreSQL transaction. `outbox` names the producer's schema."""

from typing import Any, Unpack

from ._adapters import SqlAlchemy, driver_for
from ._awaiting import finish
from ._calls import current_call, current_traceparent
from ._definitions import check_payload
from ._driver import Driver
from ._events import Flow, Id, Options, RecordedEvent, checked_id, new_id
from ._json import loads, payload_json
from ._sql import forbid_commit, forbid_commit_after_interruption, query, query_in_savepoint, quoted
from ._sqlalchemy_events import note_append

_APPEND = """SELECT {}.append(:flow_id, :kind, CAST(:payload AS text), :event_id,
    CAST(:expected_seq AS bigint), CAST(:schema AS integer), :traceparent)"""
_READ_FLOW = "SELECT to_json(flow)::text FROM {}.read_flow(:flow_id, :value) AS flow"
_READ_EVENTS = "SELECT to_json(event)::text FROM {}.read_events(:flow_id, CAST(:value AS bigint)) AS event"
_AUTOCOMMIT = (
    "With autocommit, the event would commit without your changes; begin a transaction for both, such as"
    " db.transaction(), or transaction.atomic() in Django. For a signal's receiver, that block must surround save(),"
    " and on_commit is too late"
)


def append(
    db: Any,
    flow_id: Id,
    kind: str,
    payload: object = None,
    *,
    outbox: str = "outbox",
    savepoint: bool = False,
    **options: Unpack[Options],
) -> int:
    """Appends an event if the transaction commits, and returns its seq.

    After any error, the transaction's commit fails. With `savepoint=True`, it can carry on without the event.
    """
    driver = driver_for(db, is_async=False)
    return finish(_append(driver, (flow_id, kind, payload), options, outbox=outbox, savepoint=savepoint))


async def append_async(
    db: Any,
    flow_id: Id,
    kind: str,
    payload: object = None,
    *,
    outbox: str = "outbox",
    savepoint: bool = False,
    **options: Unpack[Options],
) -> int:
    """Does what `append` does, on an asynchronous connection or session."""
    driver = driver_for(db, is_async=True)
    return await _append(driver, (flow_id, kind, payload), options, outbox=outbox, savepoint=savepoint)


async def _append(
    driver: Driver, event: tuple[Id, str, object], options: Options, *, outbox: str, savepoint: bool
) -> int:
    if await driver.lacks_transaction():
        raise RuntimeError(_AUTOCOMMIT)
    native = await driver.native()
    if call := current_call():
        call.check_write(native.db, "append")
        call.has_appended = True
    try:
        async with driver.exclusive():
            try:
                values = arguments(*event, **options)
                await check_payload(driver, quoted(outbox), values)
                [seq] = await query_in_savepoint(driver, _APPEND.format(quoted(outbox)), **values)
            except Exception:
                if not savepoint:
                    await forbid_commit(driver)
                raise
    except BaseException as error:
        if not isinstance(error, Exception):
            await forbid_commit_after_interruption(driver, native)
        raise
    if isinstance(driver, SqlAlchemy):
        note_append(driver.db, values["kind"])
    return int(seq)


def read_flow(db: Any, flow_id: Id, flow_type: str, *, outbox: str = "outbox") -> Flow:
    """Returns a flow's seq, state and legal next events. A flow without events is at seq 0."""
    [row] = finish(_read(driver_for(db, is_async=False), _READ_FLOW.format(quoted(outbox)), flow_id, flow_type))
    return Flow(**row)


async def read_flow_async(db: Any, flow_id: Id, flow_type: str, *, outbox: str = "outbox") -> Flow:
    """Does what `read_flow` does, on an asynchronous connection or session."""
    [row] = await _read(driver_for(db, is_async=True), _READ_FLOW.format(quoted(outbox)), flow_id, flow_type)
    return Flow(**row)


def read_events(db: Any, flow_id: Id, after_seq: int = 0, *, outbox: str = "outbox") -> list[RecordedEvent]:
    """Returns all of a flow's stored events after a seq, in order."""
    rows = finish(_read(driver_for(db, is_async=False), _READ_EVENTS.format(quoted(outbox)), flow_id, after_seq))
    return [RecordedEvent(**row) for row in rows]


async def read_events_async(db: Any, flow_id: Id, after_seq: int = 0, *, outbox: str = "outbox") -> list[RecordedEvent]:
    """Does what `read_events` does, on an asynchronous connection or session."""
    rows = await _read(driver_for(db, is_async=True), _READ_EVENTS.format(quoted(outbox)), flow_id, after_seq)
    return [RecordedEvent(**row) for row in rows]


async def _read(driver: Driver, sql: str, flow_id: Id, value: object) -> list[Any]:
    # A refusal that aborted the caller's transaction would turn its commit into a silent rollback.
    run = query if await driver.is_autocommit() else query_in_savepoint
    async with driver.exclusive(), driver.reading():
        return list(map(loads, await run(driver, sql, flow_id=checked_id("flow_id", flow_id), value=value)))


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
        "flow_id": new_id("flow_id", flow_id),
        "kind": kind,
        "payload": payload_json(payload),
        "event_id": None if event_id is None else new_id("event_id", event_id),
        "expected_seq": expected_seq,
        "schema": schema,
        "traceparent": traceparent or current_traceparent(),
    }
