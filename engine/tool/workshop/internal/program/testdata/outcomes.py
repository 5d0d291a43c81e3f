"""Reads a JSON list of programs, and writes a JSON list of what each has shown and printed.

The outcome of a program that raises an exception is null.
"""

import contextlib
import io
import json
import re
import sys
import warnings
from collections.abc import ItemsView, Iterator, KeysView, ValuesView


def describe(value: object) -> str:
    """Return the same text as describe of snippets_test.go."""
    match value:
        case set():
            return "set(" + ", ".join(sorted(map(describe, value))) + ")"
        case dict():
            return "dict(" + ", ".join(map(describe, value.items())) + ")"
        case list() | tuple() | KeysView() | ValuesView() | ItemsView():
            return type(value).__name__ + "(" + ", ".join(map(describe, value)) + ")"
        case range() if not value:
            return "range()"
        case Iterator():
            return "iterator(" + ", ".join(map(describe, value)) + ")"
    return repr(value)


def outcome(program: str) -> str | None:
    """Run a program with no variables."""
    output = io.StringIO()
    try:
        with contextlib.redirect_stdout(output):
            exec(program, {"show": lambda *values: print(describe(values))})
    except Exception:
        return None
    # Only the look of an iterator may differ.
    return re.sub(r" <genexpr>| at 0x\w+", "", output.getvalue())


warnings.simplefilter("ignore")
json.dump([outcome(program) for program in json.load(sys.stdin.buffer)], sys.stdout)
