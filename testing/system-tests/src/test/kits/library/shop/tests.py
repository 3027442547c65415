"""The kit under Django's runner and under pytest-django."""

from django.contrib.auth.models import Group
from django.db import transaction
from django.test import TestCase, TransactionTestCase
from inorder.django import append
from inorder.django.testing import tester


class Scenarios:
    def place(self, total):
        with transaction.atomic():
            self.assertEqual(append("A", "order.placed", {"total": total}), 1)

    def test_handler_writes_and_appends(self):
        self.place(1)

        self.assertEqual([event.kind for event in tester.handle()], ["order.placed"])
        self.assertEqual([event.kind for event in tester.appended()], ["order.placed", "order.billed"])
        self.assertEqual(Group.objects.get().name, "A")

    def test_failed_handler_leaves_nothing(self):
        self.place(-1)

        self.assertRaisesMessage(ValueError, "a test", tester.handle)
        self.assertEqual((len(tester.appended()), Group.objects.count()), (1, 0))

    def test_event_of_another_service_is_handled(self):
        tester.deliver("B", "payment.charged")

        self.assertEqual([event.source for event in tester.handle()], ["payments"])
        self.assertEqual(Group.objects.get().name, "B")


class RolledBack(Scenarios, TestCase):
    pass


class Committed(Scenarios, TransactionTestCase):
    pass
