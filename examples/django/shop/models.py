from django.db import models


class Order(models.Model):
    total = models.DecimalField(max_digits=10, decimal_places=2)
    is_paid = models.BooleanField(default=False)


class Invoice(models.Model):
    flow_id = models.TextField()
    total = models.DecimalField(max_digits=10, decimal_places=2)
