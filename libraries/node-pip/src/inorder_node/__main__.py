"""The command inorder. Java replaces this process, so it gets the signals and gives the exit code."""

import os
import sys

from . import COMMAND


def main() -> None:
    os.execv(COMMAND, [COMMAND, *sys.argv[1:]])


if __name__ == "__main__":
    main()
