"""What is appended is what arrives."""

from dataclasses import dataclass
from decimal import Decimal
from typing import Annotated

import pytest
from pydantic import BaseModel, ConfigDict, PlainSerializer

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
    "value", [float("nan"), [float("inf")], Approximate(float("nan")), Decimal("NaN"), {1: 1, "1": 2}, b"\xff", object()]
)
def test_value_that_json_cannot_hold_is_refused(append, value):
    with pytest.raises(inorder.InvalidRequest, match="not JSON"):
        append("a", {"value": value})
