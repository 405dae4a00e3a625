"""Runs the workbook's notebooks from a clean kernel, in their folder, as a reader would.

  python scripts/notebooks.py write [NOTEBOOK ...]    run each and keep its outputs in it (default: all)
  python scripts/notebooks.py check [NOTEBOOK ...]    run each and compare with the outputs it has
  python scripts/notebooks.py slides [NOTEBOOK ...]   only note where slides begin, for `nbconvert --to slides`

A notebook's outputs come from seeds, so a second run must give the same ones, with numbers equal to 12
digits; `check` exits 1 where they differ, and says in which cell. `write` notes where slides begin, too. Run it
with the Python of the virtual environment.
"""

import asyncio
import difflib
import json
import math
import os
import re
import sys
import tempfile
import time
from pathlib import Path

import nbformat
from nbclient import NotebookClient
from nbclient.exceptions import CellExecutionError

NOTEBOOKS = Path(__file__).resolve().parent.parent / "notebooks"
MOST_SHOWN = 400


async def executed(path):
    """The notebook at `path`, with the outputs of a fresh run."""
    notebook = nbformat.read(path, as_version=4)
    client = NotebookClient(
        notebook,
        kernel_name="quorumlab",
        timeout=None,
        record_timing=False,
        coalesce_streams=True,
        # A widget lives as long as its kernel.
        store_widget_state=False,
        resources={"metadata": {"path": str(path.parent)}},
    )
    await client.async_execute()
    for cell in notebook.cells:
        cell.metadata.pop("execution", None)
        # A widget has another id each time.
        for output in cell.get("outputs", []):
            output.get("data", {}).pop("application/vnd.jupyter.widget-view+json", None)
    notebook.metadata.pop("widgets", None)
    return notebook


# What a slide of 1280 × 720 has room for, in px, at the size that `scripts/nbconvert/slides` gives to texts.
SLIDE, LINE, ROW, CHARACTERS, HEADING, FIGURE = 690, 37, 44, 88, 20, 370


def height(cell, below=False):
    """How high a cell is on a slide, about: its code is folded, and text `below` an output is a little smaller."""
    if cell.cell_type == "markdown":
        size = 0.88 if below else 1
        parts = cell.source.split("\n\n")
        lines = sum(math.ceil(len(line) * size / CHARACTERS) for part in parts for line in part.split("\n"))
        return lines * LINE * size + len(parts) * 12 + HEADING * cell.source.startswith("#")
    return 22 + sum(shown_height(output) for output in cell.outputs)


def shown_height(output):
    data = output.get("data", {})
    html = "".join(data.get("text/html", ""))
    if "<div data-ql-" in html:
        return SLIDE
    if "image/svg+xml" in data:
        return FIGURE
    lines = html.count("<tr") or len("".join(data.get("text/plain", output.get("text", ""))).split("\n"))
    return lines * ROW + 20


def set_slides(notebook):
    """A heading begins a slide, and so does what has no room below what is there."""
    used, below = 0, False
    for cell, after in zip(notebook.cells, [*notebook.cells[1:], None]):
        # Only the author sets these types.
        chosen = cell.metadata.get("slideshow", {}).get("slide_type")
        if chosen in ("skip", "notes"):
            continue
        if chosen == "fragment":
            used += height(cell, below)
            continue
        heading = re.match("(#+) ", cell.source) if cell.cell_type == "markdown" else None
        # What is said of a figure stands below it.
        is_read = cell.get("outputs") and after and after.cell_type == "markdown" and not after.source.startswith("#")
        needed = height(cell, below) + (height(after, True) if is_read else 0)
        kind = "slide" if heading and len(heading[1]) < 3 else "subslide" if heading or used + needed > SLIDE else None
        below = below and not kind
        used = height(cell, below) + (0 if kind else used)
        below = below or bool(cell.get("outputs"))
        if kind:
            cell.metadata["slideshow"] = {"slide_type": kind}
        else:
            cell.metadata.pop("slideshow", None)


def text(notebook):
    return nbformat.writes(notebook) + "\n"


def replace(path, content):
    """Writes beside the file, then puts it in its place in one step."""
    handle, beside = tempfile.mkstemp(dir=path.parent, prefix=f".{path.name}.")
    with os.fdopen(handle, "w", encoding="utf-8", newline="\n") as file:
        file.write(content)
    os.chmod(beside, 0o644)
    # On Windows, virus scanners and OneDrive briefly lock a new file.
    for delay in (0.01, 0.02, 0.04, 0.08, 0.16, 0.32, 0.64, 0):
        try:
            os.replace(beside, path)
            return
        except PermissionError:
            time.sleep(delay)
    os.remove(beside)
    sys.exit(f"{path} cannot be replaced. Close any program that has it open, and try again.")


# What a play brings along to be played without a kernel: the library's program and data of its day.
BROUGHT = re.compile(r"""<(style|script type=\\"module\\")>.*?</(style|script)>|data-ql-\w+='[^']*'""")


def compared(cell):
    """The outputs that must be the same."""
    return BROUGHT.sub("", json.dumps(cell.outputs, indent=1, sort_keys=True))


# JavaScript leaves the last bits of `**` and `Math.exp` to the platform, so a cell's own formula can differ in them.
NUMBER = re.compile(r"(\d+(?:\.\d+)?(?:e[-+]\d+)?)")


def is_equivalent(before, after):
    """Whether two texts are equal, apart from the last bits of fractions."""
    old, new = NUMBER.split(before), NUMBER.split(after)
    return old[::2] == new[::2] and all(
        a == b or ("." in a + b and math.isclose(float(a), float(b), rel_tol=1e-12))
        for a, b in zip(old[1::2], new[1::2])
    )


def differences(old, new):
    for number, (was, now) in enumerate(zip(old.cells, new.cells), start=1):
        if was.cell_type != "code":
            continue
        before, after = compared(was).splitlines(), compared(now).splitlines()
        if len(before) == len(after):
            after = [a if a == b or is_equivalent(a, b) else b for a, b in zip(before, after)]
        if (before, was.execution_count) == (after, now.execution_count):
            continue
        changed = [
            line[:MOST_SHOWN]
            for line in difflib.unified_diff(before, after, "committed", "now", lineterm="", n=0)
        ]
        yield f"cell {number} ({was.id}):\n  " + "\n  ".join(changed[:12])


async def run(command, path):
    """Runs one notebook and writes or compares it: whether that went well, and what to say of it."""
    try:
        fresh = await executed(path)
    except CellExecutionError as error:
        return False, f"a cell fails\n{error}"
    if command == "write":
        set_slides(fresh)
        replace(path, text(fresh))
        return True, "written"
    found = list(differences(nbformat.read(path, as_version=4), fresh))
    return not found, "outputs differ\n" + "\n".join(found) if found else "as committed"


async def run_all(command, paths):
    """Whether all went well. Two run at a time, each in a kernel of its own."""
    free = asyncio.Semaphore(2)

    async def told(path):
        async with free:
            good, said = await run(command, path)
        print(f"{path.name}: {said}", flush=True)
        return good

    return all(await asyncio.gather(*map(told, paths)))


def main(arguments):
    if not arguments or arguments[0] not in ("write", "check", "slides"):
        print(__doc__)
        return 2
    command = arguments[0]
    paths = [Path(name).resolve() for name in arguments[1:]] or sorted(NOTEBOOKS.glob("[0-9l]*-*.ipynb"))
    if command != "slides":
        return 0 if asyncio.run(run_all(command, paths)) else 1
    for path in paths:
        notebook = nbformat.read(path, as_version=4)
        set_slides(notebook)
        replace(path, text(notebook))
    return 0


if __name__ == "__main__":
    # On Windows, redirected output has a legacy encoding that lacks most symbols.
    sys.stdout.reconfigure(errors="backslashreplace")
    sys.exit(main(sys.argv[1:]))
