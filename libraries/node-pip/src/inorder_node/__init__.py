"""Runs the node of Inorder that comes with this package."""

import os
import re
import subprocess
import sys
import threading
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

__all__ = ["COMMAND", "Node", "start"]

COMMAND = str(Path(__file__).with_name("home") / "bin" / "inorder")
"""The path of the command inorder."""

_READY = re.compile(r'is ready: producer (\S+), consumer (\S+), console ([^\s"]+)')
# The shell's input closes when this process ends, even by SIGKILL.
_STOP_AT_END_OF_INPUT = ["/bin/sh", "-c", 'read -r _; kill "$0"']


@dataclass(frozen=True)
class Node:
    producer_url: str
    consumer_url: str
    console_url: str


@contextmanager
def start(file: str | os.PathLike[str] | None = None) -> Iterator[Node]:
    """Runs `inorder node` for the length of a `with` block, which begins once the node is ready.

    It is meant for scripts and tests, because nothing restarts this node. Its warnings go to standard error.
    """
    command = [COMMAND, "node", *([os.path.abspath(file)] if file else [])]
    process = subprocess.Popen(
        command,
        env={"LOG_LEVEL": "WARN", **os.environ},
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        encoding="utf-8",
        errors="replace",
    )
    lines = process.stdout or ()
    copier = threading.Thread(target=_copy, args=[lines], daemon=True)
    with process, subprocess.Popen([*_STOP_AT_END_OF_INPUT, str(process.pid)], stdin=subprocess.PIPE) as guard:
        try:
            node = _await_ready(process, lines)
            copier.start()
            yield node
        finally:
            guard.kill()
            process.terminate()
            if copier.ident is None:
                copier.start()
            copier.join()
            process.wait()


def _await_ready(process: subprocess.Popen[str], lines: Iterable[str]) -> Node:
    line = ""
    for line in lines:
        if ready := _READY.search(line):
            return Node(*ready.groups())
        if " serving http" not in line:
            sys.stderr.write(line)
    hint = ". If this node is already running, leave out start()" if "in use by another process" in line else ""
    raise RuntimeError(f"inorder node exited with code {process.wait()} before it was ready: {line.strip()}{hint}")


def _copy(lines: Iterable[str]) -> None:
    for line in lines:
        sys.stderr.write(line)
