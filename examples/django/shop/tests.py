from decimal import Decimal

from django.test import TestCase
from inorder.django.testing import tester

from .models import Invoice


class OrderTests(TestCase):
    def test_placed_order_is_billed(self) -> None:
        self.client.post("/orders", {"total": 12.5}, content_type="application/json")
        self.assertEqual([event.kind for event in tester.appended()], ["order.placed"])

        tester.handle()

        self.assertEqual(Invoice.objects.get().total, Decimal("12.50"))
