import json
from decimal import Decimal

import inorder.django
from django.db import transaction
from django.http import HttpRequest, JsonResponse

from .models import Invoice, Order


def place(request: HttpRequest) -> JsonResponse:
    total = json.loads(request.body, parse_float=Decimal)["total"]
    with transaction.atomic():
        order = Order.objects.create(total=total)
        inorder.django.append(f"order:{order.pk}", "order.placed", {"total": total})
    return JsonResponse({"id": order.pk}, status=201)


def pay(request: HttpRequest, order_id: int) -> JsonResponse:
    try:
        with transaction.atomic():
            Order.objects.filter(pk=order_id).update(is_paid=True)
            seq = inorder.django.append(f"order:{order_id}", "order.paid")
    except inorder.InvalidTransition as refusal:
        return JsonResponse({"detail": str(refusal)}, status=409)
    return JsonResponse({"seq": seq})


def invoices(request: HttpRequest) -> JsonResponse:
    return JsonResponse(list(Invoice.objects.order_by("pk").values("flow_id", "total")), safe=False)
