"""A handler's write on another connection is refused where a documented interface shows it. Django has its own tests."""

import contextlib

import pytest
import sqlalchemy
from sqlalchemy import orm

import inorder


@pytest.fixture
def engine(url):
    engine = sqlalchemy.create_engine(url.replace(":", "+psycopg:", 1))
    yield engine
    engine.dispose()


@pytest.mark.parametrize("external", [False, True])
def test_write_in_another_session_needs_an_external_handler(
    url, engine, append, name, rows, eventually, fails_with, external
):
    sessions = orm.sessionmaker(engine)
    worker = inorder.Worker(url, name, connect=sessions)

    @worker.on(f"job.{name}.a", external=external)
    def handle(event):
        with contextlib.suppress(RuntimeError), sessions.begin() as other:
            other.execute(sqlalchemy.text(f"WITH one AS (SELECT {event.seq}) INSERT INTO {name} TABLE one"))

    append("a")
    with worker:
        assert eventually(rows) if external else fails_with("SQLAlchemy on another connection")
    assert rows() == [1] * external


def test_object_that_is_added_to_another_session_fails_the_event(url, engine, append, name, rows, fails_with):
    class Base(orm.DeclarativeBase):
        pass

    class Row(Base):
        __tablename__ = name
        value: orm.Mapped[int] = orm.mapped_column(primary_key=True)

    sessions = orm.sessionmaker(engine)
    worker = inorder.Worker(url, name, connect=sessions)
    worker.on(f"job.{name}.a")(lambda event, db: db.add(Row(value=1)))
    worker.on(f"job.{name}.b")(lambda event: sessions().add(Row(value=2)))

    append("a")
    append("b")
    with worker:
        assert fails_with("handler's db")
    assert rows() == [1]


def test_append_on_another_connection_fails_the_event(url, db, append, name, fails_with):
    worker = inorder.Worker(url, name)
    worker.on(f"job.{name}.a")(lambda event: append("b"))
    append("a")
    with worker:
        assert fails_with("append on another connection")
    assert inorder.read_flow(db, name, "job").seq == 1


def test_handler_may_join_and_read_while_the_application_writes(url, engine, append, name, rows, eventually, warnings):
    worker = inorder.Worker(url, name, connect=engine.connect)
    insert = sqlalchemy.text(f"INSERT INTO {name} VALUES (1)")

    @worker.on(f"job.{name}.a")
    def handle(event, db):
        with orm.Session(db) as joined:
            joined.execute(insert)
        with engine.connect() as reader:
            reader.execute(sqlalchemy.text(f"WITH own AS (SELECT '(UPDATE a)') SELECT * FROM {name} FOR UPDATE"))

    append("a")
    with worker:
        eventually(rows)
        with engine.begin() as request:
            request.execute(insert)
    assert (rows(), warnings()) == ([1, 1], [])
