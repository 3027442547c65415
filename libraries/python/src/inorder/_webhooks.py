import json
import os
import re
import sqlite3
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager, suppress
from decimal import Decimal
from typing import Any

from ._errors import InvalidWebhook
from ._events import Event, payload_json
from ._handlers import EVENT, Handlers
from ._sql import ENDED, Connections, query, transaction

_CREATE = """CREATE TABLE IF NOT EXISTS inorder_webhook (subscription text, id text,
    handled_at timestamptz NOT NULL DEFAULT CURRENT_TIMESTAMP, PRIMARY KEY (subscription, id))"""
_FIND = "SELECT 1 FROM inorder_webhook WHERE subscription = :subscription AND id = :id"
_STORE = "INSERT INTO inorder_webhook (subscription, id) VALUES (:subscription, :id)"
_DENIED = {True: sqlite3.SQLITE_DENY, False: sqlite3.SQLITE_OK}
_BUSY = "An earlier request for this flow is still being handled"


class Webhooks(Handlers):
    """Verifies a subscription's webhooks, and passes each event to its handler unless it is a repeat.

    `database` is a PostgreSQL URL or the path of a SQLite file. Each handled event is recorded there, in the
    transaction that the handler gets as `db`.
    """

    def __init__(self, database: str | os.PathLike[str], subscription: str, *, secrets: str | Sequence[str]) -> None:
        from standardwebhooks import Webhook

        super().__init__(subscription)
        secrets = [secrets] if isinstance(secrets, str) else secrets
        if not secrets or not all(len(secret) > len("whsec_") and secret.startswith("whsec_") for secret in secrets):
            raise ValueError("Pass at least one secret; each must be like whsec_...")
        self._verifiers = [Webhook(secret.strip()) for secret in secrets]
        self._path = os.fspath(database)
        if self._path in ("", ":memory:") or self._path.startswith("sqlite:"):
            raise ValueError("Pass the path of a SQLite file, or a PostgreSQL URL")
        self._postgres = Connections(self._path) if re.search(r"://|^\w+ *=", self._path) else None
        self._running: dict[str, object] = {}
        if self._postgres:
            with self._postgres.open() as db:
                if query(db, "SELECT to_regclass('inorder_webhook')") == [None]:
                    query(db, _CREATE)
        else:
            with closing(sqlite3.connect(self._path, timeout=30)) as file:
                file.execute(_CREATE)

    def receive(self, body: bytes, headers: Any) -> bool:
        """Handles a request, given its unchanged body. Respond with 2xx if this returns; False means a repeat.

        Raises `InvalidWebhook`, or whatever the handler raises.
        """
        headers = {name.lower(): value for name, value in headers.items()}
        self._verify(body, headers)
        message = json.loads(body, parse_float=Decimal)
        event = EVENT.validate_python(message | message["event"] | {"json": payload_json(message["event"]["payload"])})
        flow = f"{self.subscription}\n{event.source or ''}\n{event.flow_id}"
        # The ID covers the producer, the seq and any replay. Comparing seqs would drop older events that are new here.
        key = {"subscription": self.subscription, "id": headers["webhook-id"]}
        # A request that has timed out may still be running when its retry arrives.
        if self._running.setdefault(flow, event) is not event:
            raise RuntimeError(_BUSY)
        try:
            with self._in_postgres(self._postgres, flow, key) if self._postgres else self._in_sqlite(event, key) as db:
                if db is not None:
                    self._handle(event, db)
                return db is not None
        finally:
            del self._running[flow]

    def _verify(self, body: bytes, headers: dict[str, str]) -> None:
        if not isinstance(body, bytes):
            raise TypeError(f"Pass the request's unchanged body as bytes, not as {type(body).__name__}")
        for verifier in self._verifiers:
            with suppress(Exception):  # The library reports malformed headers with various errors.
                verifier.verify(body, headers)
                return
        raise InvalidWebhook("No signature matches, or the timestamp is over 5 minutes off; check the secret")

    @contextmanager
    def _in_postgres(self, connect: Connections, flow: str, key: dict[str, str]) -> Iterator[Any]:
        """Yields the handler's connection, or None for a repeat."""
        with connect() as db, transaction(db):
            if query(db, "SELECT pg_try_advisory_xact_lock(hashtextextended(:flow, 0))", flow=flow) != [True]:
                raise RuntimeError(_BUSY)
            yield db if query(db, _STORE + " ON CONFLICT DO NOTHING RETURNING 1", **key) else None

    @contextmanager
    def _in_sqlite(self, event: Event[Any], key: dict[str, str]) -> Iterator[Any]:
        """Does the same. Only a handler that takes the connection holds the file's one write lock while it runs."""
        with closing(sqlite3.connect(self._path, timeout=30, isolation_level=None, cached_statements=0)) as db:
            if db.execute(_FIND, key).fetchall():
                yield None
                return
            *_, parameters = self._route(event.kind)
            db.execute("BEGIN IMMEDIATE" if parameters == 2 else "BEGIN")
            # SQLite itself rolls back after some errors, and later statements would then commit on their own.
            db.set_authorizer(lambda action, *_: _DENIED[action == sqlite3.SQLITE_TRANSACTION or not db.in_transaction])
            try:
                yield db
            except sqlite3.DatabaseError as error:
                if str(error) == "not authorized":
                    raise RuntimeError(ENDED) from error
                raise
            if not db.in_transaction:
                raise RuntimeError(ENDED)
            db.set_authorizer(lambda *_: sqlite3.SQLITE_OK)
            db.execute(_STORE, key)
            db.execute("COMMIT")
