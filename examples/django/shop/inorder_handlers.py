from dataclasses import dataclass
from decimal import Decimal

import inorder.django

from .models import Invoice

billing = inorder.django.Worker("billing")


@dataclass
class Placed:
    total: Decimal


@billing.on("order.placed", schema=1)
def bill(event: inorder.Event[Placed]) -> None:
    Invoice.objects.create(flow_id=event.flow_id, total=event.payload.total)
