"""What ContractWorker and LibraryWorker do, in Python. The arguments are the same, after the adapter's name."""

import asyncio
import contextlib
import contextvars
import functools
import inspect
import itertools
import os
import random
import re
import signal
import sys
import threading
from urllib.parse import parse_qs, urlsplit

import inorder

chosen, url, subscriptions, seed, mode = sys.argv[1:]
url = url.removeprefix("jdbc:")
should_hold = threading.Event()
conflicts = itertools.count(1)
tenant = contextvars.ContextVar("tenant", default="none")
random.seed(seed)
INSERT = "INSERT INTO app.handled (subscription, source, flow_id, seq, body) VALUES (%s, %s, %s, %s, %s)"


def numbered(sql):
    numbers = iter(range(1, 10))
    return re.sub("%s", lambda _: f"${next(numbers)}", sql)


class Psycopg:
    """Each adapter does what an application on its library would. A method may return an awaitable."""

    append = staticmethod(inorder.append)
    has_own_connections = True

    def worker(self, name, **settings):
        return inorder.Worker(url, name, **settings)

    def execute(self, db, sql, *values):
        return db.cursor().execute(sql, values)

    def insert(self, db, *values):
        return self.execute(db, INSERT, *values)

    def commit(self, db):
        return db.commit()

    def write_elsewhere(self, *values):
        """A bare driver shows no other connection, except in an append."""
        import psycopg2

        with contextlib.closing(psycopg2.connect(url)) as other, other:
            other.cursor().execute(INSERT, values)
            inorder.append(other, "reply", "job.noted")

    def run(self, first, *others):
        with contextlib.ExitStack() as running:
            for other in others:
                running.enter_context(other)
            first.run()


class Psycopg2(Psycopg):
    has_own_connections = False

    def worker(self, name, **settings):
        import psycopg2

        return inorder.Worker(url, name, connect=lambda: contextlib.closing(psycopg2.connect(url)), **settings)


class SqlAlchemy(Psycopg):
    has_own_connections = False

    def worker(self, name, **settings):
        from sqlalchemy import create_engine, orm

        self.engine = create_engine(url.replace(":", "+psycopg:", 1))
        return inorder.Worker(url, name, connect=orm.sessionmaker(self.engine), **settings)

    def write_elsewhere(self, *values):
        with self.engine.begin() as other:
            self.insert(other, *values)

    def execute(self, db, sql, *values):
        from sqlalchemy import text

        return db.execute(text(numbered(sql).replace("$", ":p")), {f"p{i}": v for i, v in enumerate(values, 1)})


class AsyncPsycopg(Psycopg):
    append = staticmethod(inorder.append_async)

    def worker(self, name, **settings):
        return inorder.AsyncWorker(url, name, **settings)

    def run(self, *workers):
        async def main():
            asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, lambda: [each.stop() for each in workers])
            await asyncio.gather(*(each.run() for each in workers))

        asyncio.run(main())


class Asyncpg(AsyncPsycopg):
    def worker(self, name, **settings):
        return inorder.AsyncWorker(url.replace(":", "+asyncpg:", 1), name, **settings)

    def execute(self, db, sql, *values):
        return db.execute(numbered(sql), *values)

    def commit(self, db):
        return db.execute("COMMIT")


class AsyncSqlAlchemy(AsyncPsycopg):
    execute = SqlAlchemy.execute
    has_own_connections = False

    def worker(self, name, **settings):
        from sqlalchemy.ext.asyncio import async_sessionmaker, create_async_engine

        self.engine = create_async_engine(own_url := url.replace(":", "+asyncpg:", 1))
        return inorder.AsyncWorker(own_url, name, connect=async_sessionmaker(self.engine), **settings)

    async def write_elsewhere(self, *values):
        async with self.engine.begin() as other:
            await self.insert(other, *values)


class Django(Psycopg):
    def __init__(self):
        import django
        from django.conf import settings
        from django.db import models

        parts = urlsplit(url)
        database = {"NAME": parts.path[1:], "HOST": parts.hostname, "PORT": parts.port}
        database |= {"ENGINE": "django.db.backends.postgresql", "USER": parse_qs(parts.query)["user"][0]}
        settings.configure(INSTALLED_APPS=["inorder.django"], DATABASES={"default": database, "other": dict(database)})
        django.setup()

        class Handled(models.Model):
            position = models.BigAutoField(primary_key=True)
            subscription, source, flow_id, body = (models.TextField() for _ in range(4))
            seq = models.BigIntegerField()

            class Meta:
                app_label, db_table = "app", "handled"

        self.rows = Handled.objects

    def worker(self, name, **settings):
        return inorder.django.Worker(name, **settings)

    def insert(self, db, subscription, source, flow_id, seq, body):
        self.rows.create(subscription=subscription, source=source, flow_id=flow_id, seq=seq, body=body)

    def write_elsewhere(self, subscription, source, flow_id, seq, body):
        self.rows.using("other").create(subscription=subscription, source=source, flow_id=flow_id, seq=seq, body=body)

    def append(self, db, *event, **options):
        inorder.django.append(*event, **options)

    def run(self, *workers):
        from django.core.management import call_command

        call_command("inorder_worker")


class DjangoPsycopg2(Django):
    def __init__(self):
        sys.modules["psycopg"] = None  # as if it were not installed
        super().__init__()


adapter = globals()[chosen]()


async def done(result):
    return await result if inspect.iscoroutine(result) else result


def blocking(handler):
    """With a blocking adapter, the handlers below never suspend."""

    @functools.wraps(handler)
    def call(event, db):
        with contextlib.suppress(StopIteration):
            handler(event, db).send(None)

    return call


def say(line):
    os.write(1, f"{line}\n".encode())


def read_requests():
    while os.read(0, 1):
        should_hold.set()
    os._exit(0)


@contextlib.contextmanager
def as_tenant(event):
    tenant.set(event.flow_id)
    yield


def create(name):
    single = {"concurrency": 4, "poll_interval": 0.005}
    modes = {"defaults": single, "limited": single | {"time_limit": 3}, "tenants": single | {"around": as_tenant}}
    batched = {"concurrency": 2, "batch_size": 100, "poll_interval": 3600 if mode == "woken" else 0.1}
    worker = adapter.worker(name, **modes.get(mode, batched))

    def on(*kinds, **options):
        def register(handler):
            worker.on(*kinds, **options)(handler if isinstance(adapter, AsyncPsycopg) else blocking(handler))
            return handler

        return register

    @on("job.noted")
    async def insert(event, db):
        say("busy")
        if should_hold.is_set():
            say("holding")
            threading.Event().wait()
        body = f"{event.event_id} {event.kind} {event.schema} {event.json}"
        await done(adapter.insert(db, name, event.source, event.flow_id, event.seq, body))

    @on("*", "ledger.@erased", schema="*")
    async def sometimes_throw(event, db):
        await insert(event, db)
        if random.randrange(100) == 0:
            raise ValueError("a test")

    @on("job.poisoned")
    async def throw(event, db):
        await insert(event, db)
        raise ValueError("a test")

    @on("job.committing")
    async def commit(event, db):
        await insert(event, db)
        await done(adapter.commit(db))

    @on("job.closing")
    async def close_and_commit(event, db):
        await done(adapter.execute(db, "CLOSE ALL"))
        await insert(event, db)
        await done(adapter.execute(db, "COMMIT"))

    @on("job.swallowing")
    async def swallow(event, db):
        await insert(event, db)
        with contextlib.suppress(Exception):
            await done(adapter.execute(db, "SELECT 1 / 0"))

    @on("job.refused")
    async def catch_refusal(event, db):
        await insert(event, db)
        with contextlib.suppress(inorder.Stale):
            await done(adapter.append(db, f"reply:{event.flow_id}", "job.noted", expected_seq=9))

    @on("job.flaky", "job.scoped", "job.conflicting")
    async def write_tenant(event, db):
        say(f"call {event.flow_id} {event.seq} {event.attempt}")
        await done(adapter.insert(db, name, event.source, event.flow_id, event.seq, tenant.get()))
        # The next event must get neither of these.
        tenant.set("left over")
        if adapter.has_own_connections:
            await done(adapter.execute(db, "SELECT 1 / (current_setting('search_path') <> 'pg_catalog')::integer"))
            await done(adapter.execute(db, "SET search_path = pg_catalog"))
        if event.kind == "job.conflicting" and next(conflicts) <= 3:
            await done(adapter.execute(db, "DO 'BEGIN RAISE serialization_failure; END'"))
        if event.kind == "job.flaky" and event.attempt == 1:
            await done(adapter.execute(db, "SELECT pg_sleep(0.05)"))
            raise ValueError("a test")

    @on("job.hanging", "job.sleeping")
    async def hang(event, db):
        await insert(event, db)
        while event.attempt == 1:
            if event.kind == "job.sleeping":
                await done(adapter.execute(db, "SELECT pg_sleep(3600)"))
            with contextlib.suppress(asyncio.CancelledError):
                await asyncio.Event().wait() if isinstance(adapter, AsyncPsycopg) else threading.Event().wait()

    @on("job.careless")
    async def catch_missing_id(event, db):
        await insert(event, db)
        with contextlib.suppress(inorder.InvalidRequest):
            await done(adapter.append(db, f"reply:{None}", "job.noted"))

    @on("job.echoed")
    async def echo(event, db):
        await done(adapter.append(db, f"reply:{event.flow_id}", "order.placed", event.payload))

    @on("job.straying")
    async def stray(event, db):
        await done(adapter.write_elsewhere(name, event.source, event.flow_id, event.seq, ""))

    @on("job.asked")
    async def reply(event, db):
        key = event.idempotency_key("reply")
        await done(adapter.append(db, f"reply:{event.flow_id}", "order.placed", event_id=key))

    @on("job.called", external=mode == "external")
    async def call(event, db):
        say(f"call {event.seq} {event.idempotency_key('call')}")
        if event.seq % 8 == 0 and event.attempt == 1:
            raise ValueError("a test")
        await insert(event, db)

    return worker


threading.Thread(target=read_requests, daemon=True).start()
adapter.run(*map(create, subscriptions.split(",")))
