from django.db import transaction
from django.http import HttpRequest, HttpResponse, HttpResponseNotAllowed
from django.urls import path

from .models import Order
from .tasks import charge

CREDIT_LIMIT_CENTS = 100_000


def place(request: HttpRequest, order: int) -> HttpResponse:
    if request.method != "POST":
        return HttpResponseNotAllowed(["POST"])
    cents = int(request.POST["cents"])
    Order.objects.create(id=order)
    charge.enqueue(order, cents)
    # This check comes last, to show that a rollback also removes the job.
    if cents > CREDIT_LIMIT_CENTS:
        transaction.set_rollback(True)
        return HttpResponse("over the credit limit\n", status=409)
    return HttpResponse("placed\n", status=201)


urlpatterns = [path("orders/<int:order>", place)]
