import asyncio
import datetime
import enum
import uuid
from dataclasses import dataclass
from decimal import Decimal

import psycopg
import pydantic
import pytest
import sqlalchemy
from psycopg.rows import dict_row
from sqlalchemy.ext.asyncio import AsyncSession, create_async_engine
from sqlalchemy.orm import Session

import inorder


def alchemy(url):
    return url.replace("postgresql:", "postgresql+psycopg:")


def test_event_commits_and_rolls_back_with_the_transaction(url, db, name):
    with psycopg.connect(url, row_factory=dict_row) as own:
        assert inorder.append(own, name, "order.placed", {"lost": True}) == 1
        own.rollback()
        assert inorder.read_flow(own, name, "order") == inorder.Flow(0, "new", ["order.placed"])
        event_id = uuid.uuid4()
        assert inorder.append(own, name, "order.placed", {"a": "é\0 :x %s"}, event_id=event_id, expected_seq=0) == 1

    assert inorder.read_flow(db, name, "order") == inorder.Flow(1, "placed", ["order.noted", "order.paid"])
    assert inorder.read_events(db, name) == [
        inorder.RecordedEvent(1, str(event_id), "order.placed", 1, {"a": "é\0 :x %s"})
    ]


def test_read_does_not_turn_the_next_transaction_block_into_a_savepoint(url, db, name):
    with psycopg.connect(url) as own:
        inorder.read_flow(own, name, "order")
        with own.transaction():
            inorder.append(own, name, "order.placed")
        assert inorder.read_flow(db, name, "order").seq == 1


def test_failed_read_leaves_another_tasks_write_on_an_autocommit_connection(url, db, name):
    async def main():
        async with await psycopg.AsyncConnection.connect(url, autocommit=True) as shared:
            write = shared.execute("SELECT outbox.append(%s, 'job.a')", [name])
            await asyncio.gather(inorder.read_flow_async(shared, name, "typo"), write, return_exceptions=True)

    asyncio.run(main())
    assert inorder.read_flow(db, name, "job").seq == 1


def test_missing_schema_is_reported_with_its_remedy(db):
    with pytest.raises(inorder.InorderError, match="Start a current Inorder node"):
        inorder.read_flow(db, "A", "order", outbox="missing")


def test_autocommit_is_refused_outside_a_transaction_block(url, db, name):
    with Session(sqlalchemy.create_engine(alchemy(url), isolation_level="AUTOCOMMIT")) as session:
        for each in (db, session):
            with pytest.raises(RuntimeError, match="autocommit"):
                inorder.append(each, name, "order.placed")
    with db.transaction():
        assert inorder.append(db, name, "order.placed") == 1


@pytest.mark.parametrize(
    ("error", "kind", "options"),
    [
        (inorder.InvalidRequest, "typo.placed", {}),
        (inorder.InvalidRequest, "order.paid", {"event_id": "\ud800"}),
        (inorder.InvalidRequest, "order.paid", {"event_id": 1.5}),
        (inorder.Stale, "order.paid", {"expected_seq": 0}),
        (inorder.InvalidTransition, "order.placed", {}),
        (TypeError, "order.paid", {"eventId": "misspelt"}),
    ],
)
def test_refusal_has_its_own_type(db, name, error, kind, options):
    with db.transaction():
        inorder.append(db, name, "order.placed")
    with pytest.raises(error), db.transaction():
        inorder.append(db, name, kind, **options)


def test_rerun_with_another_payload_learns_what_was_recorded(db, name):
    with db.transaction():
        inorder.append(db, name, "order.placed", {"plan": "first"}, event_id=name)
        assert inorder.append(db, name, "order.placed", {"plan": "first"}, event_id=name) == 1
        with pytest.raises(inorder.Conflict, match="payload/plan"), db.transaction():
            inorder.append(db, name, "order.placed", {"plan": "second"}, event_id=name)
        assert inorder.read_events(db, name)[0].payload == {"plan": "first"}


def test_models_and_dataclasses_keep_decimals_as_numbers(db, name):
    class Colour(enum.Enum):
        RED = "red"

    @dataclass
    class Line:
        price: Decimal
        day: datetime.date

    class Order(pydantic.BaseModel):
        lines: list[Line] = pydantic.Field(alias="orderLines")
        counts: dict[Colour, int]

    line = Line(Decimal("12.50"), datetime.date(2030, 1, 2))
    with db.transaction():
        inorder.append(db, name, "job.a", line)
        inorder.append(db, name, "job.a", Order(orderLines=[line], counts={Colour.RED: 1}))
        inorder.append(db, name, "job.a", '{"exact": 1.000000000000000000001}')

    assert db.execute("SELECT payload::text FROM outbox.read_events(%s)", [name]).fetchall() == [
        ('{"day":"2030-01-02","price":12.50}',),
        ('{"counts":{"red":1},"orderLines":[{"day":"2030-01-02","price":12.50}]}',),
        ('{"exact":1.000000000000000000001}',),
    ]


def test_sqlalchemy_session_and_connection_share_their_transaction(url, name):
    engine = sqlalchemy.create_engine(alchemy(url))
    with Session(engine) as session:
        inorder.append(session, name, "order.placed")
    with engine.begin() as connection:
        assert inorder.append(connection, name, "order.placed") == 1
    with Session(engine) as session, pytest.raises(inorder.InvalidTransition):
        inorder.append(session, name, "order.placed")
    with pytest.raises(TypeError, match="Engine"):
        inorder.append(engine, name, "order.paid")


@pytest.mark.parametrize("library", ["psycopg", "sqlalchemy"])
def test_asynchronous_connection_appends_and_reads(url, db, name, library):
    async def connect(autocommit=False):
        if library == "psycopg":
            return await psycopg.AsyncConnection.connect(url, autocommit=autocommit)
        level = "AUTOCOMMIT" if autocommit else "READ COMMITTED"
        return AsyncSession(create_async_engine(alchemy(url), isolation_level=level, poolclass=sqlalchemy.NullPool))

    async def main():
        async with await connect(autocommit=True) as own:
            with pytest.raises(RuntimeError, match="autocommit"):
                await inorder.append_async(own, name, "order.placed")
        async with await connect() as own:
            with pytest.raises(TypeError, match="_async"):
                inorder.append(own, name, "order.placed")
            assert await inorder.append_async(own, name, "order.placed", {"a": 1}) == 1
            assert inorder.read_events(db, name) == []
            await own.commit()
            assert (await inorder.read_flow_async(own, name, "order")).state == "placed"
            assert (await inorder.read_events_async(own, name))[0].payload == {"a": 1}
            with pytest.raises(inorder.Stale):
                await inorder.append_async(own, name, "order.paid", expected_seq=0)
            await own.rollback()

    asyncio.run(main())
