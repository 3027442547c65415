from django.contrib.auth.models import Group
from inorder.django import Worker, append

worker = Worker("billing")


@worker.on("payment.charged")
def record(event):
    Group.objects.create(name=event.flow_id)


@worker.on("order.placed")
def bill(event):
    record(event)
    append(event.flow_id, "order.billed")
    if event.payload["total"] < 0:
        raise ValueError("a test")
