import json
import os
import sqlite3
import threading
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager, suppress
from typing import Any
from weakref import WeakValueDictionary

from ._errors import InvalidWebhook
from ._handlers import EVENT, Handlers
from ._sql import Connections, query

_CREATE = "CREATE TABLE IF NOT EXISTS inorder_webhook (key text PRIMARY KEY, seq bigint NOT NULL, latest text NOT NULL)"
_FIND = "SELECT 1 FROM inorder_webhook WHERE key = :key AND seq >= :seq AND latest >= :at"
_STORE = """INSERT INTO inorder_webhook AS own VALUES (:key, :seq, :at) ON CONFLICT (key) DO UPDATE
    SET seq = :seq, latest = CASE WHEN own.latest < :at THEN :at ELSE own.latest END
    WHERE own.seq < :seq OR own.latest < :at RETURNING 1"""


class Webhooks(Handlers):
    """Verifies a subscription's webhooks, and passes each event to its handler unless it is a repeat.

    `database` is a PostgreSQL URL or the path of a SQLite file. Each flow's last seq is stored there, in the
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
        self._postgres = Connections(self._path) if "://" in self._path else None
        self._locks: WeakValueDictionary[str, Any] = WeakValueDictionary()
        self._lock = threading.Lock()
        with self._transaction("") as db:
            if not self._postgres or query(db, "SELECT to_regclass('inorder_webhook')") == [None]:
                db.execute(_CREATE)

    def receive(self, body: bytes, headers: Any) -> bool:
        """Handles a request, given its unchanged body. Respond with 2xx if this returns; False means a repeat.

        Raises `InvalidWebhook`, or whatever the handler raises.
        """
        headers = {name.lower(): value for name, value in headers.items()}
        self._verify(body, headers)
        text = body.decode()
        message = json.loads(text)
        payload = text[text.index(',"payload":') + len(',"payload":') : text.rindex(',"schema":')]
        event = EVENT.validate_python(message | message["event"] | {"json": payload})
        flow = f"{self.subscription}\n{event.source or ''}\n{event.flow_id}"
        # A replayed event has its old seq. One that was committed after all handled ones is new too, whatever its
        # seq: its producer has been restored or recreated.
        key = f"{flow}\n{headers['webhook-id']}" if "replayed_at" in message else flow
        position = {"key": key, "seq": event.seq, "at": message.get("committed_at", "")}
        with self._transaction(flow) as db:
            if self._query(db, _FIND, position):
                return False
            self._handle(event, db)
            if not self._query(db, _STORE, position):
                raise RuntimeError(f"Another process has handled seq {event.seq} of flow {event.flow_id} meanwhile")
        return True

    def _verify(self, body: bytes, headers: dict[str, str]) -> None:
        if not isinstance(body, bytes):
            raise TypeError(f"Pass the request's unchanged body as bytes, not as {type(body).__name__}")
        for verifier in self._verifiers:
            with suppress(Exception):  # The library reports malformed headers with various errors.
                verifier.verify(body, headers)
                return
        raise InvalidWebhook("No signature matches, or the timestamp is over 5 minutes off; check the secret")

    def _query(self, db: Any, sql: str, values: dict[str, Any]) -> list[Any]:
        return query(db, sql, **values) if self._postgres else db.execute(sql, values).fetchall()

    @contextmanager
    def _transaction(self, flow: str) -> Iterator[Any]:
        """Locks the flow, because a request that has timed out may still be running when its retry arrives."""
        if self._postgres:
            with self._postgres() as db, db.transaction():
                query(db, "SELECT pg_advisory_xact_lock(hashtextextended(:flow, 0))", flow=flow)
                yield db
        else:
            with self._lock:
                lock = self._locks.setdefault(flow, threading.Lock())
            with lock, closing(sqlite3.connect(self._path, timeout=30)) as db, db:
                yield db
