"""The package is a guest in its process."""

import subprocess
import sys

PROGRAM = """
import asyncio, concurrent.futures.thread, contextlib, inspect, sqlite3, sys, threading, warnings
import asyncpg, django, psycopg, psycopg2.extras, psycopg2.pool, psycopg_pool, sqlalchemy.orm
import django.db.backends.postgresql.base, django.test
from django.conf import settings
from sqlalchemy.ext import asyncio as alchemy

url, name = sys.argv[1:]
parts = psycopg.conninfo.conninfo_to_dict(url)
database = {key.upper(): parts[key] for key in ("host", "port", "user")}
settings.configure(DATABASES={"default": database | {"ENGINE": "django.db.backends.postgresql", "NAME": parts["dbname"]}})
django.setup()
engine = sqlalchemy.create_engine(url.replace(":", "+psycopg:", 1))
async_engine = alchemy.create_async_engine(url.replace(":", "+asyncpg:", 1))
with sqlalchemy.orm.Session(engine) as session:
    session.connection()


def functions():
    modules = [vars(module) for module in list(sys.modules.values()) if type(module) is type(sys)]
    classes = [vars(value) | {"": value} for module in modules for value in list(module.values()) if type(value) is type or type(type(value)) is type and issubclass(type(value), type)]
    return {
        (str(owner.get("__name__") or id(owner.get(""))), key): (value, getattr(value, "__code__", None))
        for owner in modules + classes
        for key, value in list(owner.items())
        if type(value).__name__ in ("function", "builtin_function_or_method", "method_descriptor", "partial")
    }


before = functions()
import inorder, inorder.django, inorder.django.testing.apps

handled = threading.Semaphore(0)
workers = [
    inorder.Worker(url, name),
    inorder.Worker(url, name, connect=sqlalchemy.orm.sessionmaker(engine)),
    inorder.Worker(url, name, connect=lambda: contextlib.closing(psycopg2.connect(url))),
    inorder.django.Worker(name),
]


def append():
    with psycopg.connect(url) as db, db.transaction():
        inorder.append(db, name, f"job.{name}.a")


def reply(event, db):
    inorder.append(db, f"{name}-reply", "job.a")
    handled.release()


async def reply_async(event, db):
    assert asyncio.get_running_loop().get_task_factory() is None
    await inorder.append_async(db, f"{name}-reply", "job.a")
    handled.release()


async def main():
    for own, connect in ((url, None), (url.replace(":", "+asyncpg:", 1), None), (url, alchemy.async_sessionmaker(async_engine))):
        worker = inorder.AsyncWorker(own, name, connect=connect)
        worker.on(f"job.{name}.a")(reply_async)
        append()
        async with worker:
            await asyncio.to_thread(handled.acquire)


for worker in workers:
    worker.on(f"job.{name}.a")(reply)
    append()
    with worker:
        handled.acquire()
asyncio.run(main())
after = functions()
print(len(before) > 10_000, [key for key in before if after.get(key) != before[key]])
"""


def test_workers_replace_no_function_of_a_library_or_of_python(url, name):
    result = subprocess.run([sys.executable, "-c", PROGRAM, url, name], capture_output=True, text=True, timeout=300, check=False)

    assert result.stdout == "True []\n", result.stderr
