"""An append checks its payload as the producer does."""

import asyncio
import json
import os
import re
from functools import partial
from pathlib import Path

import asyncpg
import httpx
import psycopg
import pytest

import inorder

CASES = Path(os.environ["CHECKOUT"], "testing/system-tests/src/test/workers/schema-cases.txt")


def register(name, events):
    body = f'{{"type":"{name}","events":{events}}}'
    url = f"{os.environ['PRODUCER_URL']}/flow-types/{name}"
    response = httpx.put(url, content=body, headers={"content-type": "application/json"}, timeout=120)
    assert response.is_success, response.text


def verdict(append):
    try:
        append()
    except inorder.InvalidRequest:
        return "-"
    return "+"


def test_append_and_the_producer_agree_on_every_case(db, name):
    cases = [line.split(" ") for line in CASES.read_text("utf-8").splitlines()[1:]]
    events = (f'"e{i}":{{"1":{{"properties":{{"v":{schema}}}}}}}' for i, (schema, *_) in enumerate(cases))
    register(name, "{" + ",".join(events) + "}")
    producer = inorder.Producer(os.environ["PRODUCER_URL"])

    for i, (schema, *values) in enumerate(cases):
        for value in values:
            text = re.sub(r"^(\d+)\*(.*)", lambda match: f"[{','.join([match[2]] * int(match[1]))}]", value[1:])
            event = (name, f"{name}.e{i}", f'{{"v":{text}}}')
            with db.transaction():
                in_sql = verdict(lambda event=event: inorder.append(db, *event, savepoint=True))
            assert (in_sql, verdict(lambda event=event: producer.advance(*event))) == (value[0], value[0]), (
                schema,
                value,
            )


def test_invalid_payload_is_named_and_its_transaction_cannot_commit(url, db, name):
    register(name, '{"paid":{"1":{"properties":{"total":{"minimum":0}}}}}')
    with psycopg.connect(url) as own:
        with pytest.raises(inorder.InvalidRequest, match=r"/payload/total: violates minimum: 0"):
            inorder.append(own, name, f"{name}.paid", {"total": -1.5})
        with pytest.raises(psycopg.Error, match="cannot commit"):
            own.commit()

    assert inorder.read_events(db, name) == []


def test_changed_definition_is_used(db, name, eventually):
    def append(payload, **options):
        with db.transaction(force_rollback=True):
            return verdict(lambda: inorder.append(db, name, f"{name}.paid", payload, savepoint=True, **options))

    register(name, '{"paid":{"1":{"required":["a"]}}}')
    assert (append({"a": 1}), append({"b": 1})) == ("+", "-")

    register(name, '{"paid":{"1":{"required":["b"]},"2":{"required":["c"]}}}')

    assert (append({"b": 1}), append({}, schema=2), append({"c": 1}, schema=2)) == ("+", "-", "+")
    register(name, '{"paid":{"1":{"required":["d"]}}}')
    eventually(lambda: append({"b": 1}) == "-")


def test_pattern_that_backtracks_is_given_up(db, name):
    register(name, '{"paid":{"1":{"properties":{"v":{"pattern":"^(a|a)+$"}}}}}')
    with pytest.raises(inorder.InvalidRequest), db.transaction():
        inorder.append(db, name, f"{name}.paid", {"v": "a" * 100 + "b"})


def test_concurrent_appends_are_checked_and_keep_their_order(url, db, name):
    register(name, '{"paid":{"1":{"required":["n"]}}}')

    async def run():
        async with await psycopg.AsyncConnection.connect(url) as own:
            await asyncio.gather(*(inorder.append_async(own, name, f"{name}.paid", {"n": n}) for n in range(5)))
        other = await asyncpg.connect(url)
        with pytest.raises(inorder.InvalidRequest, match="'n' is a required property"):
            async with other.transaction():
                await inorder.append_async(other, name, f"{name}.paid")
        await other.close()

    asyncio.run(run())
    assert [event.payload["n"] for event in inorder.read_events(db, name)] == [*range(5)]


@pytest.mark.parametrize(
    ("schema", "valid", "invalid"),
    [
        ({"pattern": "^/users/{id}{,3}$"}, "/users/{id}{,3}", "/users/1"),
        ({"pattern": r"^\x{41}\Q.$\E[[:alpha:]$][]a]$"}, "A.$$]", "Ax$$]"),
        ({"pattern": r"^[\p{L}\s\d-]+$"}, "Zoë 1-2", "Zoë\xa01"),
        ({"pattern": r"^\S[^\p{L}\w]$"}, "\v١", " ١"),
        ({"patternProperties": {r"^[\w-.]+$": {"type": "integer"}}}, {"a-": 1}, {"a-": "1"}),
        ({"patternProperties": {r"^\p{L}$": True}, "additionalProperties": False}, {"é": 1}, {"1": 1}),
        ({"patternProperties": {"^(?<n>a)$": True}, "unevaluatedProperties": False}, {"a": 1}, {"a\n": 1}),
        (
            {"patternProperties": {"a": {"minimum": 1}}, "items": {"$ref": "#/properties/v/patternProperties/a"}},
            [1],
            [0],
        ),
        ({"const": {"$schema": "x"}}, {"$schema": "x"}, {}),
        ({"minimum": 0.5}, 1, float("nan")),
    ],
)
def test_append_and_the_producer_agree_where_python_reads_a_schema_differently(db, name, schema, valid, invalid):
    register(name, json.dumps({"paid": {"1": {"properties": {"v": schema}}}}))
    producer = inorder.Producer(os.environ["PRODUCER_URL"])

    for append in (lambda *event: inorder.append(db, *event, savepoint=True), producer.advance):
        with db.transaction():
            verdicts = [verdict(partial(append, name, f"{name}.paid", {"v": value})) for value in (valid, invalid)]
        assert verdicts == ["+", "-"]


def test_role_without_the_grant_for_validation_is_refused(url, name):
    register(name, '{"paid":{"1":{"required":["n"]}}}')
    with (
        pytest.raises(inorder.InorderError, match="GRANT EXECUTE ON FUNCTION .*append_validated"),
        psycopg.connect(url.replace("user=app", "user=appender")) as own,
    ):
        inorder.append(own, name, f"{name}.paid", {"n": 1})


def test_schema_that_the_library_cannot_read_is_refused(db, name):
    schema = {"allOf": [{"patternProperties": {r"\p{L}": True}}], "unevaluatedProperties": False}
    register(name, json.dumps({"paid": {"1": schema}}))
    with pytest.raises(inorder.InvalidRequest, match="cannot be validated in Python"), db.transaction():
        inorder.append(db, name, f"{name}.paid", {"é": 1})
