"""What is appended is what arrives."""

from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import Annotated

import pytest
from pydantic import AfterValidator, BaseModel, ConfigDict, Field, PlainSerializer

import inorder

AMOUNT = "1.123456789012345678"


class Payment(BaseModel):
    model_config = ConfigDict(ser_json_bytes="base64", val_json_bytes="base64")

    card: Annotated[str, PlainSerializer(lambda card: f"*{card[-4:]}", when_used="json")]
    signature: bytes
    total: Decimal


@dataclass
class Approximate:
    total: float


@pytest.mark.parametrize("total", ["12.50", AMOUNT])
def test_model_is_written_with_its_json_serializers_and_read_back(url, db, name, append, eventually, total):
    worker, seen = inorder.Worker(url, name), []

    @worker.on(f"job.{name}.a")
    def handle(event: inorder.Event[Payment]):
        seen.append(event.payload)

    append("a", Payment.model_construct(card="4111111111111111", signature=b"abcd\xff", total=Decimal(total)))
    with worker:
        [payment] = eventually(lambda: seen)
    assert (payment.card, payment.signature, payment.total) == ("*1111", b"abcd\xff", Decimal(total))


def test_number_that_a_float_would_round_is_a_decimal_or_fails_the_event(url, db, name, append, fails_with):
    worker, seen = inorder.Worker(url, name), []
    worker.on(f"job.{name}.a")(lambda event: seen.append(event.payload))

    @worker.on(f"job.{name}.b")
    def handle(event: inorder.Event[Approximate]):
        seen.append(event.payload)

    payload = {"total": Decimal(AMOUNT), "rate": 0.1 + 0.2, "id": 1234567890123456789}
    append("a", payload)
    append("b", {"total": 0.1 + 0.2})
    append("b", {"total": 1e300})
    append("b", payload)
    with worker:
        assert fails_with("/total: a float would round this number")
    assert seen == [payload, Approximate(0.1 + 0.2), Approximate(1e300)]
    assert inorder.read_events(db, name)[0].payload == payload


@pytest.mark.parametrize(
    "value", [float("nan"), [float("inf")], {float("nan")}, Approximate(float("nan")), Decimal("NaN"), {1: 1, "1": 2}, b"\xff", object()]
)
def test_value_that_json_cannot_hold_is_refused(append, value):
    with pytest.raises(inorder.InvalidRequest, match="not JSON"):
        append("a", {"value": value})


class Aliased(BaseModel):
    total: float = Field(validation_alias="sum")


class Converted(BaseModel):
    total: Annotated[float, AfterValidator(lambda cents: cents / 100), Field(validation_alias="cents")]


@pytest.mark.parametrize("inexact", [Decimal(AMOUNT), 2**53 + 1])
def test_float_field_may_be_converted_but_not_rounded(url, name, append, fails_with, inexact):
    worker, seen = inorder.Worker(url, name), []

    @worker.on(f"job.{name}.a")
    def handle(event: inorder.Event[Converted]):
        seen.append(event.payload.total)

    @worker.on(f"job.{name}.b")
    def handle_aliased(event: inorder.Event[Aliased]):
        seen.append(event.payload.total)

    append("a", {"cents": 1250, "id": "550e8400-e29b-41d4-a716-446655440000"})
    append("b", {"sum": inexact})
    with worker:
        assert fails_with("/sum: a float would round this number")
    assert seen == [12.5]


class Due(BaseModel):
    due: date | str
    total: Decimal


class Invoice(Due):
    texts: list[Annotated[Decimal, PlainSerializer(str, when_used="json")]] = Field(serialization_alias="shown")


def test_exact_number_changes_no_other_field_and_a_serializer_keeps_its_string(url, name, append, eventually):
    worker, seen = inorder.Worker(url, name), []

    @worker.on(f"job.{name}.a")
    def handle(event: inorder.Event[Due]):
        seen.append((event.payload, event.json))

    append("a", Invoice(due=date(2030, 1, 2), total=Decimal(AMOUNT), texts=[Decimal("12.50")]))
    with worker:
        [(payload, text)] = eventually(lambda: seen)
    assert payload == Due(due=date(2030, 1, 2), total=Decimal(AMOUNT))
    assert text == f'{{"due":"2030-01-02","shown":["12.50"],"total":{AMOUNT}}}'
