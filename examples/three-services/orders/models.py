from django.db import models


class Order(models.Model):  # type: ignore[misc]
    id = models.IntegerField(primary_key=True)
    status = models.TextField(default="placed")
