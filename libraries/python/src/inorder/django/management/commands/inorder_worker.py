from argparse import ArgumentParser
from typing import Any

from django.core.management.base import BaseCommand, CommandError
from django.db import connections

from ...._worker import run_all
from ..._worker import discover_workers


class Command(BaseCommand):
    help = "Runs the workers in the installed apps' inorder_handlers modules until SIGTERM or SIGINT."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("subscriptions", nargs="*", help="The subscriptions to handle; by default all.")

    def handle(self, *, subscriptions: list[str], **options: Any) -> None:
        workers = {worker.subscription: worker for worker in discover_workers()}
        if not workers:
            raise CommandError("There is no worker. Create an inorder.django.Worker in an app's inorder_handlers.py")
        if unknown := set(subscriptions) - workers.keys():
            raise CommandError(f"No worker has the subscription {unknown.pop()}; there are {', '.join(workers)}")
        chosen = list(dict.fromkeys(subscriptions or workers))
        connections.close_all()  # This thread only waits from here on.
        self.stdout.write(f"Handling {', '.join(chosen)}")
        run_all([workers[name] for name in chosen])
