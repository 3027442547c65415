import hashlib
import json
import os
import re
import sqlite3
from collections.abc import Callable, Collection, Iterator, Sequence
from contextlib import closing, contextmanager, suppress
from dataclasses import replace
from decimal import Decimal
from typing import Any, NamedTuple

from ._awaiting import finish
from ._connections import Connections, borrow, connections_to
from ._driver import Driver
from ._errors import InvalidWebhook
from ._events import Event
from ._handlers import EVENT, Handlers
from ._invalid import without_values
from ._json import payload_json
from ._sql import ENDED, guarded, query

_CREATE = """CREATE TABLE IF NOT EXISTS inorder_webhook (subscription text, id text,
    handled_at timestamptz NOT NULL DEFAULT CURRENT_TIMESTAMP, PRIMARY KEY (subscription, id))"""
_FIND = "SELECT 1 FROM inorder_webhook WHERE subscription = :subscription AND id = :id"
_STORE = "INSERT INTO inorder_webhook (subscription, id) VALUES (:subscription, :id) ON CONFLICT DO NOTHING"
_LOCK = "SELECT pg_try_advisory_xact_lock(hashtextextended(:flow, 0))"
_LOCK_TABLE = "SELECT pg_advisory_xact_lock(hashtextextended('inorder_webhook', 0))::text"
_DENIED = {True: sqlite3.SQLITE_DENY, False: sqlite3.SQLITE_OK}
_BUSY = "An earlier request for this flow is still being handled"


class Keys(NamedTuple):
    """The IDs under which a request is recorded. The last two are None outside a replay."""

    request: str
    original: str | None
    history: str | None  # It notes that this replay repeats the flow's history.

    def to_store(self, event: Event[Any]) -> list[str]:
        return [each for each in (self.request, self.original, self.history if event.is_history else None) if each]

    def to_handle(self, event: Event[Any], known: Collection[str | None], *, is_outdated: bool) -> Event[Any] | None:
        """Returns None for a repeat, given the IDs that were recorded before, and whether the event's is outdated."""
        if self.request in known:
            return None
        if self.original not in known:
            return replace(event, is_history=True) if is_outdated else event
        return replace(event, is_history=True) if event.is_history or self.history in known else None


class Receiver(Handlers):
    """Verifies a subscription's webhooks, and records their events in PostgreSQL."""

    def __init__(self, subscription: str, secrets: str | Sequence[str]) -> None:
        from standardwebhooks import Webhook

        super().__init__(subscription)
        secrets = [secrets] if isinstance(secrets, str) else secrets
        if not secrets or not all(len(secret) > len("whsec_") and secret.startswith("whsec_") for secret in secrets):
            raise ValueError("Pass at least one secret; each must be like whsec_...")
        self._verifiers = [Webhook(secret.strip()) for secret in secrets]
        self._running: dict[tuple[int, str], object] = {}

    @contextmanager
    def _request(self, body: bytes, headers: Any) -> Iterator[tuple[Event[Any], Keys]]:
        """Yields the event, and the keys of its records."""
        headers = {name.lower(): value for name, value in headers.items()}
        self._verify(body, headers)
        with without_values("the request"):
            message = json.loads(body, parse_float=Decimal)
            event = EVENT.validate_python(message | message["event"] | {"json": payload_json(message["event"]["payload"])})
        # A request that has timed out may still be running when its retry arrives. A fork does not inherit it.
        flow = os.getpid(), self._flow(event)
        if self._running.setdefault(flow, event) is not event:
            raise RuntimeError(_BUSY)
        try:
            # The ID covers the producer, the seq and any replay. Comparing seqs would drop older events that are new.
            request, original, replay = headers["webhook-id"], message.get("original_id"), message.get("replayed_at")
            if after := message.get("after_replay"):
                request, original, replay = f"{request} {after}", request, after
            history = original and hashlib.sha256(f"{flow[1]}\n{replay}".encode()).hexdigest()
            yield event, Keys(request, original, history)
        finally:
            del self._running[flow]

    def _flow(self, event: Event[Any]) -> str:
        return f"{self.subscription}\n{event.source or ''}\n{event.flow_id}"

    def _row(self, key: str | None) -> dict[str, str | None]:
        return {"subscription": self.subscription, "id": key}

    def _outdated_row(self, keys: Keys) -> dict[str, str | None]:
        """The row that the event has if it was handled before a rebuild."""
        return {"subscription": f"outdated {self.subscription}", "id": keys.original or keys.request}

    def _verify(self, body: bytes, headers: dict[str, str]) -> None:
        if not isinstance(body, bytes):
            raise TypeError(f"Pass the request's unchanged body as bytes, not as {type(body).__name__}")
        for verifier in self._verifiers:
            with suppress(Exception):  # The library reports malformed headers with various errors.
                verifier.verify(body, headers)
                return
        raise InvalidWebhook("No signature matches, or the timestamp is over 5 minutes off; check the secret")

    async def _in_postgres(self, driver: Driver, event: Event[Any], keys: Keys, *, resets: bool = False) -> bool:
        async with driver.transaction(), guarded(driver, takes=False, resets=resets):
            if await query(driver, _LOCK, flow=self._flow(event)) != [True]:
                raise RuntimeError(_BUSY)
            store = _STORE + " RETURNING 1"
            known: list[str | None] = [key for key in keys.to_store(event) if not await query(driver, store, **self._row(key))]
            if keys.original in known and await query(driver, _FIND, **self._row(keys.history)):
                known.append(keys.history)
            is_outdated = bool(await query(driver, _FIND, **self._outdated_row(keys)))
            if wanted := keys.to_handle(event, known, is_outdated=is_outdated):
                await self._handle(wanted, driver.db, driver)
        return wanted is not None


async def create_table(driver: Driver) -> None:
    if await query(driver, "SELECT to_regclass('inorder_webhook')::text") == [None]:
        async with driver.transaction():
            await query(driver, _LOCK_TABLE)  # Processes that start together would otherwise collide.
            await query(driver, _CREATE)


class Webhooks(Receiver):
    """Verifies a subscription's webhooks, and passes each event to its handler unless it is a repeat.

    `database` is a PostgreSQL URL or the path of a SQLite file. Each handled event is recorded there, in the
    transaction that the handler gets as `db`. On PostgreSQL, `connect` supplies that as it does for a worker.
    """

    def __init__(
        self,
        database: str | os.PathLike[str],
        subscription: str,
        *,
        secrets: str | Sequence[str],
        connect: Callable[[], Any] | None = None,
    ) -> None:
        super().__init__(subscription, secrets)
        self._path, self._connect = os.fspath(database), connect
        if self._path in ("", ":memory:") or self._path.startswith("sqlite:"):
            raise ValueError("Pass the path of a SQLite file, or a PostgreSQL URL")
        self._own = connections_to(self._path, is_async=False) if re.search(r"://|^\w+ *=", self._path) else None
        if self._own:
            finish(self._create_table(self._own))
        elif connect:
            raise ValueError("connect needs a PostgreSQL URL")
        else:
            with closing(sqlite3.connect(self._path, timeout=30)) as file:
                file.execute(_CREATE)

    async def _create_table(self, own: Connections) -> None:
        async with own.single() as driver:
            await create_table(driver)

    def receive(self, body: bytes, headers: Any) -> bool:
        """Handles a request, given its unchanged body. Respond with 2xx if this returns; False means a repeat.

        Raises `InvalidWebhook`, or whatever the handler raises.
        """
        with self._request(body, headers) as (event, keys):
            if self._own:
                return finish(self._receive(self._connect or self._own, event, keys, is_async=False))
            with self._in_sqlite(event, keys) as (db, wanted):
                if wanted:
                    finish(self._handle(wanted, db, None))
                return wanted is not None

    async def receive_async(self, body: bytes, headers: Any) -> bool:
        """Does what `receive` does on the caller's event loop, with the asynchronous `db` that `connect` supplies."""
        if not self._connect:
            raise TypeError("receive_async needs connect, such as an async_sessionmaker; or call receive on a thread")
        with self._request(body, headers) as (event, keys):
            return await self._receive(self._connect, event, keys, is_async=True)

    async def _receive(self, connect: Any, event: Event[Any], keys: Keys, *, is_async: bool) -> bool:
        async with borrow(connect, is_async=is_async) as (_, driver):
            return await self._in_postgres(driver, event, keys, resets=connect is self._own)

    @contextmanager
    def _in_sqlite(self, event: Event[Any], keys: Keys) -> Iterator[tuple[Any, Event[Any] | None]]:
        """Yields the connection, and the event unless it is a repeat. Only a handler that takes `db` holds the write lock."""
        db = sqlite3.connect(self._path, timeout=30, isolation_level=None, cached_statements=0)
        with closing(db):
            known = [key for key in keys if key and db.execute(_FIND, self._row(key)).fetchall()]
            wanted = keys.to_handle(event, known, is_outdated=bool(db.execute(_FIND, self._outdated_row(keys)).fetchall()))
            if not wanted:
                yield db, None
                return
            db.execute("BEGIN IMMEDIATE" if self._route(event).takes_db else "BEGIN")
            # SQLite itself rolls back after some errors, and later statements would then commit on their own.
            db.set_authorizer(lambda action, *_: _DENIED[action == sqlite3.SQLITE_TRANSACTION or not db.in_transaction])
            try:
                yield db, wanted
            except sqlite3.DatabaseError as error:
                if str(error) == "not authorized":
                    raise RuntimeError(ENDED) from error
                raise
            if not db.in_transaction:
                raise RuntimeError(ENDED)
            db.set_authorizer(lambda *_: sqlite3.SQLITE_OK)
            db.executemany(_STORE, [self._row(key) for key in keys.to_store(event)])
            db.execute("COMMIT")
