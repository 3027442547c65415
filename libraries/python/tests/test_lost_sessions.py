"""A proxy loses its sessions, keeps their sockets open, and serves new connections."""

import asyncio
import contextlib
import socket
import threading
import time

import psycopg
import pytest
import sqlalchemy
from sqlalchemy.ext.asyncio import create_async_engine

import inorder


class Proxy:
    def __init__(self, url):
        self._server = socket.create_server(("127.0.0.1", 0))
        self._target = int(psycopg.conninfo.conninfo_to_dict(url)["port"])
        self.port = self._server.getsockname()[1]
        self.url = url.replace(f":{self._target}/", f":{self.port}/")
        self._pairs, self._lost = [], set()
        self.lose_after = None  # These bytes are the last that their session forwards.
        threading.Thread(target=self._accept, daemon=True).start()

    def lose_sessions(self, *, server_notices=False):
        for client, server in list(self._pairs):
            self._lost |= {client, server}
            if server_notices:
                self._shut(server)

    def close(self):
        for each in [self._server, *(end for pair in self._pairs for end in pair)]:
            self._shut(each)
            each.close()

    def _shut(self, end):
        with contextlib.suppress(OSError):
            end.shutdown(socket.SHUT_RDWR)

    def _accept(self):
        with contextlib.suppress(OSError):
            while True:
                pair = self._server.accept()[0], socket.create_connection(("127.0.0.1", self._target))
                self._pairs.append(pair)
                for ends in (pair, pair[::-1]):
                    threading.Thread(target=self._forward, args=ends, daemon=True).start()

    def _forward(self, source, target):
        with contextlib.suppress(OSError):
            while data := source.recv(65536):
                if source not in self._lost:
                    if self.lose_after and self.lose_after in data:
                        self.lose_after = None
                        self._lost |= {source, target}
                    target.sendall(data)
        if source not in self._lost:
            self._shut(target)


@pytest.fixture
def proxy(url, monkeypatch):
    monkeypatch.setattr("inorder._base_worker._LISTEN_INTERVAL", 0.2)
    monkeypatch.setattr("inorder._base_worker._SUBSCRIBE_TIMEOUT", 2)
    for module in ("_watchdog", "_transactions"):
        monkeypatch.setattr(f"inorder.{module}.RESPONSE_TIMEOUT", 2)
    with contextlib.closing(Proxy(url)) as proxy:
        yield proxy


@contextlib.contextmanager
def running(library, url, name, script, **settings):
    """Runs a worker whose handler executes the statements that `script(event)` yields."""
    kind, driver = library.split()
    url = url.replace(":", f"+{driver}:", 1)
    if kind in ("Worker", "Engine", "Pinging"):
        engine = sqlalchemy.create_engine(url, pool_pre_ping=kind == "Pinging")
        worker = inorder.Worker(url, name, connect=None if kind == "Worker" else engine.connect, **settings)

        @worker.on(f"job.{name}.a")
        def handle(event, db):
            for sql in script(event):
                db.execute(sql) if kind == "Worker" else db.exec_driver_sql(sql)

        with worker:
            yield
        return
    connect = create_async_engine(url).connect if kind == "AsyncEngine" else None
    worker = inorder.AsyncWorker(url, name, connect=connect, **settings)

    @worker.on(f"job.{name}.a")
    async def handle_async(event, db):
        for sql in script(event):
            await (db.exec_driver_sql(sql) if connect else db.execute(sql))

    thread = threading.Thread(target=asyncio.run, args=[worker.run()])
    thread.start()
    try:
        yield
    finally:
        worker.stop()
        thread.join()


LIBRARIES = ["Worker psycopg", "Engine psycopg2", "AsyncWorker psycopg", "AsyncWorker asyncpg", "AsyncEngine asyncpg"]


@pytest.mark.parametrize("library", LIBRARIES)
def test_worker_recovers_while_idle_and_in_a_handler(proxy, name, append, rows, eventually, caplog, library):
    def script(event):
        yield f"INSERT INTO {name} VALUES ({event.seq})"
        if (event.seq, event.attempt) == (2, 1):
            proxy.lose_sessions()  # The server keeps the flow locked.
            yield "SELECT 1"

    with running(library, proxy.url, name, script, time_limit=2):
        append("a")
        eventually(rows)
        proxy.lose_sessions(server_notices=True)
        append("a")
        eventually(lambda: rows() == [1, 2])
    assert "a proxy may have lost its session" in caplog.text


@pytest.mark.parametrize("library", ["Worker psycopg", "AsyncWorker asyncpg"])
def test_worker_listens_again(proxy, db, name, append, rows, eventually, library):
    def listeners():
        sql = "SELECT pid FROM pg_stat_activity WHERE application_name = %s AND query LIKE 'LISTEN%%'"
        return db.execute(sql, [name]).fetchall()

    url = f"{proxy.url}&application_name={name}"
    with running(library, url, name, lambda event: [f"INSERT INTO {name} VALUES (1)"], poll_interval=3600):
        [lost] = eventually(listeners)
        proxy.lose_sessions()
        eventually(lambda: set(listeners()) - {lost})
        append("a")
        assert eventually(rows) == [1]


@pytest.mark.parametrize("library", LIBRARIES)
def test_worker_recovers_in_the_middle_of_a_statement(proxy, name, append, rows, eventually, library):
    proxy.lose_after = b"take_with_context"
    with running(library, proxy.url, name, lambda event: [f"INSERT INTO {name} VALUES (1)"]):
        append("a")
        assert eventually(rows) == [1]
    assert proxy.lose_after is None


def test_worker_replaces_a_thread_whose_pool_checks_a_lost_connection(proxy, name, append, rows, eventually):
    script = lambda event: [f"INSERT INTO {name} VALUES ({event.seq})"]
    with running("Pinging psycopg", proxy.url, name, script, shutdown_timeout=0.1):
        append("a")
        eventually(rows)
        proxy.lose_sessions()
        append("a")
        assert eventually(lambda: rows()[1:]) == [2]


def test_slow_statement_and_slow_handler_are_left_alone(proxy, name, append, rows, eventually, caplog):
    worker = inorder.Worker(proxy.url, name)

    @worker.on(f"job.{name}.a")
    def handle(event, db):
        db.execute("SELECT pg_sleep(4)")
        for _ in db.cursor().stream("SELECT generate_series(1, 2)"):
            time.sleep(2)
        db.execute(f"INSERT INTO {name} VALUES ({event.attempt})")

    append("a")
    with worker:
        assert eventually(rows) == [1]
    assert caplog.text == ""


@pytest.mark.parametrize("driver", ["blocking", "psycopg", "asyncpg"])
def test_subscribe_gives_up_on_a_lost_session(proxy, name, monkeypatch, driver):
    async def handle(event):
        pass

    monkeypatch.setattr("inorder._base_worker._SUBSCRIBE_TIMEOUT", 0.2)
    proxy.lose_after = b".subscribe("
    is_blocking = driver == "blocking"
    url = proxy.url.replace(":", f"+{driver}:", 1)
    worker = inorder.Worker(url, name) if is_blocking else inorder.AsyncWorker(url, name)
    worker.on(f"job.{name}.a")((lambda event: None) if is_blocking else handle)

    with pytest.raises(TimeoutError, match="subscribe got no response"):
        worker.subscribe() if is_blocking else asyncio.run(worker.subscribe())
