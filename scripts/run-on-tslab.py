"""Runs notebooks on unmodified tslab, with a copy of the built library installed beside them.

A notebook passes if no cell fails, and each cell shows the figures, tables and feedback that are stored in
it. The notebooks are not changed. Run this with the Python of the virtual environment.
"""

import argparse
import asyncio
import io
import json
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

import nbformat
from nbclient import NotebookClient

ROOT = Path(__file__).resolve().parent.parent
PLOT = "application/vnd.plotly.v1+json"
# tslab aborts the requests that arrive within 0.2 s of an error.
PAUSE_AFTER_ERROR = 0.5


def list_hoisted_dependencies(package: Path) -> set[str]:
    """Returns the dependencies that are not in the package's own node_modules."""
    dependencies = json.loads((package / "package.json").read_text(encoding="utf-8"))["dependencies"]
    return {name for name in dependencies if not (package / "node_modules" / name).exists()}


def install(folder: Path, with_export: bool, as_clone: bool = False) -> None:
    """Lays out `folder` as npm would a user's project or a clone, and registers tslab as a kernel."""
    modules = folder / "node_modules"
    library = folder if as_clone else modules / "quorumlab"
    # A copy, because TypeScript names the types of a linked package differently.
    for part in ("dist", "data"):
        shutil.copytree(ROOT / part, library / part)
    shutil.copy(ROOT / "package.json", library)
    # Also a copy. tslab watches the node_modules that it is in, and fails with "Unexpected pending
    # rebuildTimer" if another program adds or removes something there.
    shutil.copytree(ROOT / "node_modules" / "tslab", modules / "tslab")
    linked = list_hoisted_dependencies(library) | list_hoisted_dependencies(modules / "tslab")
    for name in [*linked, *(["quorumlab-export"] if with_export else [])]:
        (modules / name).parent.mkdir(exist_ok=True)
        (modules / name).symlink_to(ROOT / "node_modules" / name, target_is_directory=True)
    tslab = str(modules / "tslab" / "bin" / "tslab")
    # The set-up's own Node, if it has one, because the system's may be too old.
    node = shutil.which("node", path=Path(sys.executable).parent) or "node"
    if as_clone:
        writer = (ROOT / "scripts" / "lib" / "library-package.mjs").as_uri()
        script = f"import({json.dumps(writer)}).then((module) => module.writeLibraryPackage(process.cwd()))"
        subprocess.run([node, "--eval", script], cwd=folder, check=True)
    argv = [node, tslab, "kernel", "--config-path", "{connection_file}"]
    spec = folder / "kernels" / "tslab" / "kernel.json"
    spec.parent.mkdir(parents=True)
    kernelspec = {"argv": argv, "display_name": "tslab", "language": "typescript"}
    spec.write_text(json.dumps(kernelspec), encoding="utf-8")
    os.environ["JUPYTER_PATH"] = str(folder)


def list_rich_outputs(cell: Any, with_export: bool) -> list[str]:
    """Describes a cell's figures and HTML outputs, in order."""
    found = []
    for data in (output.get("data", {}) for output in cell.get("outputs", [])):
        if PLOT in data:
            lacks_picture = with_export and "image/svg+xml" not in data
            found.append(data[PLOT]["layout"]["meta"]["name"] + (" (no SVG)" if lacks_picture else ""))
        elif "text/html" in data:
            found.append("HTML")
    return found


def run(notebook: Any, folder: Path, with_export: bool) -> list[str]:
    """Runs all cells, replacing their outputs, and returns the problems."""
    stored = [list_rich_outputs(cell, with_export) for cell in notebook.cells]
    has_run = [cell.get("execution_count") is not None for cell in notebook.cells]
    problems = []

    async def note_failure(cell: Any, cell_index: int, execute_reply: Any) -> None:
        outputs = cell.outputs
        errors = "".join(output.text for output in outputs if output.get("name") == "stderr")
        texts = (output.get("data", {}).get("text/plain", "") for output in outputs)
        errors += "".join(text for text in texts if text.startswith("This output could not be rendered"))
        shown = list_rich_outputs(cell, with_export)
        if execute_reply["content"]["status"] != "ok" or errors:
            problems.append(f"cell {cell.id} fails: " + "\n    ".join(errors.strip().splitlines()[:4]))
            await asyncio.sleep(PAUSE_AFTER_ERROR)
        elif has_run[cell_index] and shown != stored[cell_index]:
            problems.append(f"cell {cell.id} shows {shown}, but the notebook has {stored[cell_index]}")

    NotebookClient(
        notebook,
        kernel_name="tslab",
        timeout=None,
        startup_timeout=300,
        allow_errors=True,
        record_timing=False,
        on_cell_executed=note_failure,
        resources={"metadata": {"path": str(folder)}},
    ).execute()
    return problems


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("notebooks", nargs="*", type=Path, help="default: the workbook's notebooks")
    parser.add_argument("--out", type=Path, help="a folder for the executed notebooks")
    parser.add_argument("--without-export", action="store_true", help="do not install quorumlab-export")
    parser.add_argument("--as-clone", action="store_true", help="find the library as in a clone's notebooks/")
    arguments = parser.parse_args()
    with_export = not arguments.without_export
    failed = False
    with tempfile.TemporaryDirectory() as folder:
        install(Path(folder), with_export, arguments.as_clone)
        place = Path(folder, "notebooks") if arguments.as_clone else Path(folder)
        place.mkdir(exist_ok=True)
        for path in arguments.notebooks or sorted((ROOT / "notebooks").glob("[0-9l]*-*.ipynb")):
            notebook = nbformat.read(path, as_version=4)
            problems = run(notebook, place, with_export)
            figures = sum(PLOT in o.get("data", {}) for c in notebook.cells for o in c.get("outputs", []))
            summary = "fails on tslab" if problems else f"runs on tslab, with {figures} figures"
            print(f"{path.name}: {summary}", *problems, sep="\n  ", flush=True)
            failed = failed or bool(problems)
            if arguments.out:
                arguments.out.mkdir(parents=True, exist_ok=True)
                nbformat.write(notebook, arguments.out / path.name)
    return int(failed)


if __name__ == "__main__":
    # On Windows, redirected output has a legacy encoding that lacks most symbols.
    if isinstance(sys.stdout, io.TextIOWrapper):
        sys.stdout.reconfigure(errors="backslashreplace")
    sys.exit(main())
