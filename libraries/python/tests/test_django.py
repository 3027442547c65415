import asyncio
import contextlib
import contextvars
import importlib
import os
import sys
import unittest
from concurrent.futures import ThreadPoolExecutor

import django
import psycopg
import pytest
from asgiref.sync import sync_to_async
from django.conf import settings
from django.core.exceptions import ImproperlyConfigured, SynchronousOnlyOperation
from django.core.management import CommandError, call_command
from django.db import DatabaseError, connection, connections, models, transaction
from django.http import HttpResponse
from django.test import Client, TestCase, override_settings
from django.test.utils import setup_test_environment, teardown_test_environment
from django.urls import path
from django.utils import translation
from test_lost_sessions import proxy  # noqa: F401
from test_webhooks import SECRET, signed

import inorder
import inorder.django


@pytest.fixture(scope="module", autouse=True)
def site():
    parts = psycopg.conninfo.conninfo_to_dict(os.environ["DATABASE_URL"])
    database = {"ENGINE": "django.db.backends.postgresql", "NAME": parts["dbname"]}
    database |= {key.upper(): parts[key] for key in ("host", "port", "user")}
    databases = {
        "default": database | {"ATOMIC_REQUESTS": True},
        "pooled": database | {"OPTIONS": {"pool": {"min_size": 1, "max_size": 1}, "server_side_binding": True}},
        "sqlite": {"ENGINE": "django.db.backends.sqlite3", "NAME": ":memory:"},
    }
    settings.configure(INSTALLED_APPS=["inorder.django"], DATABASES=databases, ALLOWED_HOSTS=["*"], SECRET_KEY="a")
    django.setup()
    yield
    connections.close_all()
    connections["pooled"].close_pool()


@pytest.fixture(autouse=True)
def no_earlier_workers(monkeypatch):
    monkeypatch.setattr("inorder.django._worker._workers", [])


@pytest.fixture
def objects(name, rows):
    """The manager of a model on the test's table."""
    meta = type("Meta", (), {"app_label": "shop", "db_table": name})
    fields = {"value": models.IntegerField(primary_key=True), "Meta": meta, "__module__": __name__}
    return type(name, (models.Model,), fields).objects


def post(view, *arguments, **options):
    with override_settings(ROOT_URLCONF=type("Urls", (), {"urlpatterns": [path("", view)]})):
        return Client().post("/", *arguments, **options)


APPENDS = [
    inorder.django.append,
    lambda *event, **options: inorder.append(connection, *event, **options),
    lambda *event, **options: inorder.append(connection.connection, *event, **options),
]


@pytest.mark.parametrize("append", APPENDS)
def test_append_joins_atomic_and_is_refused_outside(name, append):
    with pytest.raises(KeyError), transaction.atomic():
        append(name, "job.lost", savepoint=True)
        raise KeyError
    with transaction.atomic():
        assert append(name, "job.kept") == 1
    with pytest.raises(RuntimeError, match="transaction.atomic"):
        append(name, "job.outside")
    assert [event.kind for event in inorder.django.read_events(name)] == ["job.kept"]


@pytest.mark.parametrize("append", APPENDS)
def test_refusal_that_a_view_catches_fails_the_request_without_on_commit(name, objects, rows, append):
    hooks = []

    def view(request):
        objects.create(value=1)
        transaction.on_commit(lambda: hooks.append("ran"))
        with contextlib.suppress(inorder.Stale):
            append(name, "job.a", expected_seq=9)
        return HttpResponse()

    with pytest.raises(DatabaseError, match="savepoint=True"):
        post(view)
    assert (rows(), hooks) == ([], [])


def test_atomic_carries_on_after_a_refusal_in_a_savepoint(name, objects, rows):
    with transaction.atomic():
        objects.create(value=1)
        with pytest.raises(inorder.Stale):
            inorder.django.append(name, "job.a", expected_seq=9, savepoint=True)
        with pytest.raises(inorder.Stale), transaction.atomic():
            inorder.django.append(name, "job.a", expected_seq=9)
    assert rows() == [1]


def test_append_uses_the_alias_of_its_setting_or_argument(name):
    with transaction.atomic("pooled"):
        with pytest.raises(RuntimeError, match="atomic"):
            inorder.django.append(name, "job.a")
        inorder.django.append(name, "job.a", using="pooled")
        with override_settings(INORDER={"DATABASE": "pooled"}):
            inorder.django.append(name, "job.a")
    connections["pooled"].close()
    assert inorder.django.read_flow(name, "job").seq == 2
    with pytest.raises(TypeError, match="needs PostgreSQL"):
        inorder.django.append(name, "job.a", using="sqlite")
    with override_settings(INORDER={"ALIAS": "a"}), pytest.raises(ImproperlyConfigured, match="no key ALIAS"):
        inorder.django.append(name, "job.a")


def test_async_view_appends_only_through_sync_to_async(name):
    async def view():
        with pytest.raises(SynchronousOnlyOperation, match="sync_to_async"):
            inorder.django.append(name, "job.a")
        with pytest.raises(TypeError, match="sync_to_async"):
            await inorder.append_async(connection, name, "job.a")
        return await sync_to_async(transaction.atomic(inorder.django.append))(name, "job.a")

    assert asyncio.run(view()) == 1


@pytest.mark.parametrize("using", ["default", "pooled"])
@pytest.mark.parametrize("is_async", [False, True])
def test_orm_writes_and_hooks_belong_to_the_event(name, append, objects, rows, eventually, warnings, using, is_async):
    worker, hooks = inorder.django.Worker(name, using=using), []

    def handle(event):
        objects.using(using).create(value=event.attempt)
        inorder.django.append(f"{name}-reply", "job.a", using=using)
        transaction.on_commit(lambda: hooks.append(rows()), using)
        assert event.attempt == 2

    async def handle_async(event):
        await objects.using(using).acreate(value=-event.attempt)
        await sync_to_async(handle)(event)

    worker.on(f"job.{name}.a")(handle_async if is_async else handle)
    append("a")
    with worker:
        eventually(lambda: hooks)
    assert (hooks, warnings()) == ([[-2, 2] if is_async else [2]], [])
    assert inorder.django.read_flow(f"{name}-reply", "job").seq == 1


@pytest.mark.parametrize(
    ("mistake", "message"),
    [
        (transaction.commit, "forbidden when an 'atomic' block is active"),
        (lambda: connection.cursor().execute("COMMIT"), "Only Inorder may commit"),
        (lambda: transaction.set_rollback(True), "TransactionManagementError"),
        (django.db.close_old_connections, "TransactionManagementError"),
    ],
)
def test_handler_that_ends_the_transaction_fails(name, append, fails_with, mistake, message):
    worker = inorder.django.Worker(name)
    worker.on(f"job.{name}.a")(lambda event: mistake())
    append("a")
    with worker:
        assert fails_with(message)


def test_failed_hook_is_logged_and_later_hooks_run(name, append, eventually, caplog):
    worker, hooks = inorder.django.Worker(name), []

    @worker.on(f"job.{name}.a")
    def handle(event):
        transaction.on_commit(lambda: 1 / 0)
        transaction.on_commit(lambda: hooks.append(event.attempt))

    append("a")
    with worker:
        assert eventually(lambda: hooks) == [1]
    assert "on_commit hook of seq 1" in caplog.text


def test_plain_worker_allows_orm_reads_but_refuses_writes(url, name, append, objects, rows, fails_with):
    worker = inorder.Worker(url, name)
    worker.on(f"job.{name}.a")(lambda event, db: db.execute(f"INSERT INTO {name} VALUES ({objects.count()})"))

    @worker.on(f"job.{name}.b")
    def write(event):
        with contextlib.suppress(RuntimeError):
            objects.create(value=1)

    append("a")
    append("b")
    with worker:
        assert fails_with("inorder.django.Worker")
    assert rows() == [0]


def test_worker_follows_the_settings_at_its_start_and_recovers_from_lost_sessions(
    proxy,  # noqa: F811
    name,
    append,
    objects,
    rows,
    eventually,
    monkeypatch,
    caplog,
):
    worker = inorder.django.Worker(name, time_limit=2)

    @worker.on(f"job.{name}.a")
    def handle(event):
        if event.attempt == 1:
            proxy.lose_sessions()
        objects.create(value=event.attempt)

    monkeypatch.setitem(settings.DATABASES["default"], "PORT", proxy.port)  # as the test runner changes NAME
    append("a")
    with worker:
        assert eventually(rows) == [2]
    assert "has lost its session" in caplog.text


def test_command_runs_the_workers_of_the_installed_apps(name, append, tmp_path, monkeypatch):
    with pytest.raises(CommandError, match="inorder_handlers.py"):
        call_command("inorder_worker")
    (tmp_path / name).mkdir()
    (tmp_path / name / "inorder_handlers.py").write_text(
        f"import inorder.django\nworker, seen = inorder.django.Worker('{name}'), []\n"
        f"worker.on('job.{name}.a')(lambda event: (seen.append(event.seq), worker.stop()))"
    )
    monkeypatch.syspath_prepend(tmp_path)
    append("a")
    with override_settings(INSTALLED_APPS=["inorder.django", name]):
        with pytest.raises(CommandError, match=f"there are {name}"):
            call_command("inorder_worker", "typo")
        call_command("inorder_worker")
        inorder.django.Worker(name)
        with pytest.raises(ImproperlyConfigured, match="Several workers"):
            call_command("inorder_worker")
    assert sys.modules[f"{name}.inorder_handlers"].seen == [1]


@pytest.mark.parametrize("call", ["subscribe", "start"])
def test_subscription_has_the_kinds_of_all_installed_apps(name, consumer, eventually, tmp_path, monkeypatch, call):
    modules = {
        "shop": f"import inorder.django\nworker = inorder.django.Worker('{name}')\n",
        "refund": f"from {name}shop.inorder_handlers import worker\n",
    }
    for app, text in modules.items():
        (tmp_path / f"{name}{app}").mkdir()
        (tmp_path / f"{name}{app}/inorder_handlers.py").write_text(f"{text}worker.on('job.{app}')(lambda event: None)")
    monkeypatch.syspath_prepend(tmp_path)

    with override_settings(INSTALLED_APPS=["inorder.django", *(name + app for app in modules)]):
        worker = importlib.import_module(f"{name}shop.inorder_handlers").worker
        if call == "subscribe":
            worker.subscribe()
        else:
            with worker:
                eventually(lambda: consumer.get(f"/subscriptions/{name}").is_success)

    assert sorted(consumer.get(f"/subscriptions/{name}").json()["kinds"]) == ["job.refund", "job.shop"]


@pytest.fixture
def shared():
    """Django's connection of this thread, which other threads may use too."""
    db = connections["default"]
    db.inc_thread_sharing()
    yield db
    db.dec_thread_sharing()


def test_handler_hook_and_application_may_share_the_connection_with_threads(name, rows, shared):
    webhooks = inorder.django.Webhooks(name, secrets=SECRET)

    def write(value):
        threads.submit(lambda: shared.cursor().execute(f"INSERT INTO {name} VALUES ({value})")).result()

    @webhooks.on("job.*")
    def handle(event):
        write(1)
        transaction.on_commit(lambda: write(2))

    with ThreadPoolExecutor(1) as threads:
        for seq in (1, 2):
            webhooks.receive(*signed(seq))
            write(3)
    assert (rows(), webhooks.outage) == ([1, 1, 2, 2, 3, 3], None)


@pytest.mark.parametrize("using", ["default", "pooled"])
def test_hook_and_thread_may_write_after_the_handler(name, append, objects, rows, eventually, using):
    worker = inorder.django.Worker(name, using=using)

    def write(value):
        with transaction.atomic(using):
            objects.using(using).create(value=value)
            inorder.django.append(f"{name}-reply", "job.a", using=using)
        connections[using].close()

    @worker.on(f"job.{name}.a")
    def handle(event):
        hooks, thread = contextvars.copy_context(), contextvars.copy_context()
        transaction.on_commit(lambda: (hooks.run(write, 1), threads.submit(thread.run, write, 2)), using)

    append("a")
    with ThreadPoolExecutor() as threads, worker:
        eventually(lambda: rows() == [1, 2] or worker.outage)
    assert worker.outage is None


def test_webhooks_record_commits_with_the_handlers_orm_writes(name, objects, rows, warnings):
    webhooks = inorder.django.Webhooks(name, secrets=SECRET)

    @webhooks.on("job.*")
    def handle(event):
        objects.create(value=event.attempt)
        assert event.attempt == 2

    def send(attempt):
        body, headers = signed(1, attempt=attempt)
        view = lambda request: HttpResponse(webhooks.receive(request.body, request.headers))
        return post(view, body, content_type="application/json", headers=headers).content

    with pytest.raises(AssertionError):
        send(1)
    assert (send(2), send(3), rows(), warnings()) == (b"True", b"False", [2], [])


def test_single_transaction_works_inside_a_tests_atomic(name, objects):
    take = """SELECT 'app' AS source, CAST(:flow AS text) AS flow_id, 1 AS seq, 'e' AS event_id, 'job.a' AS kind,
        1 AS schema, '{}'::json AS payload, now() AS committed_at, NULL AS traceparent, 1 AS attempt,
        NULL AS replayed_at, false AS is_history"""
    worker = inorder.django.Worker(name)
    worker.on("job.a")(lambda event: objects.create(value=objects.count()) and int(event.flow_id))
    with transaction.atomic():
        assert [event.flow_id for event in worker._handle_once(take, flow="1")] == ["1"]
        with pytest.raises(ValueError):
            worker._handle_once(take, flow="fails")
        assert objects.count() == 1


def test_async_worker_refuses_writes_on_an_earlier_connection(url, name, append, objects, rows, fails_with):
    worker = inorder.AsyncWorker(url, name)

    @worker.on(f"job.{name}.a")
    async def write(event):
        await objects.acreate(value=1)

    async def main():
        await objects.acount()
        async with worker:
            assert await asyncio.to_thread(fails_with, "inorder.django.Worker")

    append("a")
    asyncio.run(main())
    assert rows() == []


def test_appends_fail_in_a_test_case_as_they_would_in_production(name, objects, monkeypatch):
    class Case(TestCase):
        def runTest(self):
            with pytest.raises(DatabaseError, match="savepoint=True"), transaction.atomic():
                objects.create(value=1)
                with transaction.atomic(), pytest.raises(inorder.Stale):
                    inorder.django.append(name, "job.a", expected_seq=9)
            with pytest.raises(inorder.Stale), transaction.atomic():
                inorder.django.append(name, "job.a", expected_seq=9)
            assert (objects.count(), inorder.django.append(name, "job.a")) == (0, 1)
            monkeypatch.setitem(connection.settings_dict, "ATOMIC_REQUESTS", False)
            with pytest.raises(RuntimeError, match="transaction.atomic"):
                inorder.django.append(name, "job.a")

    with contextlib.ExitStack() as stack:
        setup_test_environment()
        stack.callback(teardown_test_environment)
        stack.enter_context(override_settings(INSTALLED_APPS=["inorder.django", "inorder.django.testing"]))
        connection.close()  # as the runner does for the test database
        result = unittest.TestSuite([Case()]).run(unittest.TestResult())
    assert (result.testsRun, result.errors, result.failures) == (1, [], [])


@pytest.mark.parametrize("place", ["alias", "thread"])
def test_write_on_another_alias_or_thread_is_refused(name, append, objects, rows, fails_with, place):
    worker = inorder.django.Worker(name)

    @worker.on(f"job.{name}.a")
    async def handle(event):
        create = objects.using("pooled").create if place == "alias" else objects.create
        await sync_to_async(create, thread_sensitive=place == "alias")(value=1)

    append("a")
    with worker:
        assert fails_with("Django's alias 'default'")
    assert rows() == []


def test_append_inside_a_block_of_another_alias_must_name_its_alias(name, objects, rows):
    def view(request):
        with contextlib.suppress(RuntimeError), transaction.atomic("pooled"):
            objects.using("pooled").create(value=1)
            inorder.django.append(name, "job.a")
        return HttpResponse()

    with pytest.raises(DatabaseError, match="cannot commit"):
        post(view)
    assert (rows(), inorder.django.read_flow(name, "job").seq) == ([], 0)
    with transaction.atomic("pooled"), transaction.atomic():
        assert inorder.django.append(name, "job.a", using="default") == 1
    connections["pooled"].close()


def test_next_event_starts_as_clean_as_a_request(name, append, eventually):
    worker, seen = inorder.django.Worker(name), []

    @worker.on(f"job.{name}.a")
    def handle(event, db):
        seen.append((translation.get_language(), len(db.queries)))
        translation.activate("de")
        db.cursor().execute("SELECT 1")

    append("a")
    append("a")
    with override_settings(DEBUG=True), worker:
        eventually(lambda: len(seen) == 2)
    assert seen[0] == seen[1]
