"""An error about a payload has its path and rule, and none of its values."""

import traceback
from typing import Annotated, Literal

import jsonschema
import pytest
import sqlalchemy
from pydantic import AfterValidator, BaseModel, Field, RootModel
from test_schemas import register

import inorder
from inorder import Event

IBAN = "DE89370400440532013000"


def refuse(value):
    raise ValueError(f"{value} is wrong")


class Card(BaseModel):
    iban: Literal["card"]


class Cash(BaseModel):
    iban: Literal["cash"]


class Short(BaseModel):
    iban: Annotated[str, Field(max_length=4)]


class Incomplete(BaseModel):
    total: int


class Custom(BaseModel):
    iban: Annotated[str, AfterValidator(refuse)]


class Faulty(BaseModel):
    iban: Annotated[str, AfterValidator({}.__getitem__)]


def annotated(model):
    def handle(event): ...

    handle.__annotations__["event"] = Event[model]
    return handle


def wrapping(event):
    try:
        Short(**event.payload)
    except ValueError as error:
        raise RuntimeError(f"failed: {error}") from error


@pytest.mark.parametrize(
    ("handler", "fault"),
    [
        (annotated(Short), "/iban: string_too_long, max_length=4"),
        (annotated(Incomplete), "/total: missing"),
        (annotated(Custom), "/iban: value_error"),
        (annotated(Faulty), "the payload caused KeyError"),
        (annotated(RootModel[Annotated[Card | Cash, Field(discriminator="iban")]]), "/: union_tag_invalid"),
        (wrapping, "/iban: string_too_long, max_length=4 (RuntimeError)"),
        (lambda event: jsonschema.validate(event.payload, {"properties": {"iban": {"type": "number"}}}), "/iban: violates type"),
    ],
)
def test_handlers_invalid_payload_is_neither_logged_nor_stored(handler, fault, url, name, append, fails_with, consumer, caplog):
    worker = inorder.Worker(url, name)
    worker.on(f"job.{name}.a")(handler)
    append("a", {"iban": IBAN})
    with worker:
        assert fails_with(fault)
    assert fault in caplog.text
    assert IBAN not in caplog.text + consumer.get(f"/subscriptions/{name}").text
    [error] = {record.exc_info[1] for record in caplog.records[:1]}
    assert (error.__cause__, error.__context__) == (None, None)


@pytest.mark.parametrize(
    ("schema", "payload", "fault"),
    [
        ('{"properties":{"iban":{"pattern":"^FR"}}}', {"iban": IBAN}, "/payload/iban: violates pattern: ^FR"),
        ('{"anyOf":[{"required":["a"]},{"required":["b"]}]}', {"iban": IBAN}, "/payload: violates anyOf"),
        ('{"required":["total"]}', {"iban": IBAN}, "'total' is a required property"),
        ('{"properties":{"iban":false}}', {"iban": IBAN}, "is not allowed"),
        ("{}", f'{{"a":"{IBAN}","a":1}}', 'the name "a" twice'),
    ],
)
def test_refused_append_does_not_quote_the_payload(schema, payload, fault, url, name):
    register(name, f'{{"paid":{{"1":{schema}}}}}')
    engine = sqlalchemy.create_engine(url.replace(":", "+psycopg:", 1), poolclass=sqlalchemy.NullPool)
    with pytest.raises(inorder.InvalidRequest) as refusal, engine.begin() as db:
        inorder.append(db, name, f"{name}.paid", payload)
    assert fault in str(refusal.value)
    assert IBAN not in "".join(traceback.format_exception(refusal.value))
