"""Tests appends and handlers on a PostgreSQL database of their own, without a node."""

import asyncio
import importlib.util
import os
import subprocess
import sys
from collections.abc import Awaitable, Callable, Iterator, Sequence
from contextlib import AbstractContextManager, contextmanager
from dataclasses import replace
from functools import cache
from pathlib import Path
from typing import Any

from ._adapters import driver_for
from ._async_worker import AsyncWorker
from ._awaiting import done, finish
from ._connections import connections_to
from ._errors import InorderError
from ._events import Event, Id, checked_id
from ._handlers import EVENT
from ._json import loads, payload_json
from ._sql import query
from ._worker import ThreadWorker

__all__ = ["Tester", "fixture"]

_APPENDED = """SELECT to_json(event)::text FROM (
    SELECT source, flow_id, seq, event_id, kind, schema, NULL AS payload, payload::text AS json, committed_at, traceparent
    FROM inorder_test.appended WHERE flow_id = coalesce(:flow_id, flow_id) ORDER BY position) AS event"""
_DELIVER = "SELECT inorder_test.deliver(:source, :flow_id, :kind, :payload, CAST(:schema AS integer), :event_id)"
_TAKE = """SELECT *, NULL AS replayed_at, false AS is_history
    FROM inorder_test.take(:name, string_to_array(:kinds, ' '))"""
_NO_COMMAND = (
    "The tests need the package inorder[node], the command inorder on the PATH, or INORDER_TEST_SCRIPT naming a file"
    " with the output of inorder schema --test"
)
_COMMAND_SECONDS = 600  # In a checkout, the command may have to build first.
_HANDLED_LIMIT = 1000

AnyWorker = ThreadWorker | AsyncWorker


@cache
def set_up_script() -> str:
    if saved := os.environ.get("INORDER_TEST_SCRIPT"):
        content = Path(saved).read_bytes()
        return content.decode("utf-16" if content.startswith(b"\xff\xfe") else "utf-8-sig")
    inorder = [sys.executable, "-m", "inorder_node"] if importlib.util.find_spec("inorder_node") else ["inorder"]
    try:
        command = [*inorder, "schema", "--test"]
        result = subprocess.run(command, capture_output=True, encoding="utf-8", timeout=_COMMAND_SECONDS, check=False)
    except FileNotFoundError as error:
        raise InorderError(_NO_COMMAND) from error
    if result.returncode:
        raise InorderError(f"inorder schema --test failed in {Path.cwd()}: {result.stderr.strip()}")
    return result.stdout


class BaseTester:
    """What does not depend on how the test reaches its database."""

    __test__ = False  # pytest would take the name for that of a test class.

    def _connection(self) -> AbstractContextManager[Any]:
        raise NotImplementedError

    def _default_workers(self) -> Sequence[AnyWorker]:
        raise TypeError("Pass the workers whose handlers should run")

    def reset(self) -> None:
        """Deletes all events and flows. Your own tables stay as they are."""
        self._query("SELECT inorder_test.reset()::text")

    def appended(self, flow_id: Id | None = None) -> list[Event[Any]]:
        """Returns the events since the last reset, in the order of their appends."""
        rows = self._query(_APPENDED, flow_id=None if flow_id is None else checked_id("flow_id", flow_id))
        return [_with_payload(EVENT.validate_json(row)) for row in rows]

    def deliver(
        self,
        flow_id: Id,
        kind: str,
        payload: object = None,
        *,
        source: str | None = None,
        schema: int = 1,
        event_id: Id | None = None,
    ) -> int:
        """Lets another service's event wait for `handle`, and returns its seq."""
        ids = {"flow_id": checked_id("flow_id", flow_id), "event_id": None if event_id is None else str(event_id)}
        return int(self._query(_DELIVER, source=source, kind=kind, payload=payload_json(payload), schema=schema, **ids)[0])

    def append_timeout(self, flow_id: Id) -> int:
        """Appends the event of the flow's running timeout, and returns its seq."""
        sql = "SELECT inorder_test.append_timeout(:flow_id)"
        return int(self._query(sql, flow_id=checked_id("flow_id", flow_id))[0])

    def handle(self, *workers: AnyWorker) -> list[Event[Any]]:
        """Handles the waiting events, and those that the handlers append, and returns them. It raises their errors."""
        return finish(_handle_all(workers or self._default_workers(), _handle_blocking))

    async def handle_async(self, *workers: AsyncWorker) -> list[Event[Any]]:
        """Does what `handle` does, on the caller's event loop."""
        return await _handle_all(workers or self._default_workers(), _handle_next)

    def _query(self, sql: str, /, **values: object) -> list[Any]:
        with self._connection() as db:
            return finish(query(driver_for(db, is_async=False), sql, **values))


class Tester(BaseTester):
    """Prepares the database at its first use, unless Inorder has run on it.

    If your tests roll back a transaction of SQLAlchemy, pass the sessionmaker that is bound to it as `connect`.
    """

    def __init__(self, database_url: str, *, connect: Callable[[], AbstractContextManager[Any]] | None = None) -> None:
        self._own = connections_to(database_url, is_async=False)
        self._connect, self._is_prepared = connect, False

    def reset(self) -> None:
        """Deletes all events and flows. Your own tables stay as they are."""
        with self._own_connection() as db:
            db.execute("SELECT inorder_test.reset()")

    @contextmanager
    def _own_connection(self) -> Iterator[Any]:
        with finish(self._own._open(autocommit=True)) as db:
            if not self._is_prepared:
                db.execute(set_up_script())
                self._is_prepared = True
            yield db

    @contextmanager
    def _connection(self) -> Iterator[Any]:
        with self._connect() if self._connect else self._own_connection() as db:
            yield db
            if self._connect:
                db.commit()


def fixture(database_url: str, *, connect: Callable[[], AbstractContextManager[Any]] | None = None) -> Any:
    """Returns a pytest fixture that resets the database before every test, and gives a `Tester`."""
    import pytest

    tester = Tester(database_url, connect=connect)

    def reset_tester() -> Tester:
        tester.reset()
        return tester

    return pytest.fixture(reset_tester, autouse=True)


def _with_payload(event: Event[Any]) -> Event[Any]:
    return replace(event, payload=loads(event.json))


def _handle_next(worker: AnyWorker) -> list[Event[Any]] | Awaitable[list[Event[Any]]]:
    return worker._handle_once(_TAKE, name=worker.subscription, kinds=" ".join(worker._routes))


def _handle_blocking(worker: AnyWorker) -> object:
    if not isinstance(worker, AsyncWorker):
        return _handle_next(worker)
    # The application's connections work only on its own loop, such as that of FastAPI's TestClient.
    if not worker._loop or worker._loop is asyncio._get_running_loop():
        raise TypeError("An AsyncWorker needs await handle_async(worker), unless it is running on another thread")
    return asyncio.run_coroutine_threadsafe(done(_handle_next(worker)), worker._loop).result()


async def _handle_all(workers: Sequence[AnyWorker], handle_next: Callable[[AnyWorker], object]) -> list[Event[Any]]:
    handled: list[Event[Any]] = []
    while found := [event for worker in workers for event in await done(handle_next(worker))]:
        handled += map(_with_payload, found)
        if len(handled) > _HANDLED_LIMIT:
            raise AssertionError(f"More than {_HANDLED_LIMIT} events were handled; does {found[0].kind} cause itself?")
    return handled
