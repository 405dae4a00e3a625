"""Exporters for notebooks of the Quorumlab kernel."""

import os
import subprocess
import tempfile
from pathlib import Path
from typing import Any

import nbformat
from jupyter_client.kernelspec import NoSuchKernel, get_kernel_spec
from nbconvert.exporters import Exporter, MarkdownExporter, SlidesExporter
from nbconvert.utils.exceptions import ConversionException
from nbformat import NotebookNode
from traitlets import List, Unicode

SETUP_ADVICE = (
    "Run `npm run setup` in the Quorumlab folder; on a JupyterHub, see docs/administration/hosting.md."
)


def read_installation() -> dict[str, Any]:
    """The paths of the workbook. They are in the kernelspec, which Binder and JupyterHub copy anyway."""
    try:
        return dict(get_kernel_spec("quorumlab").metadata["quorumlab"])
    except (NoSuchKernel, KeyError):
        message = f"The kernel 'quorumlab' is missing, outdated or not the workbook's. {SETUP_ADVICE}"
        raise ConversionException(message) from None


class ReportExporter(Exporter):
    """Runs `quorumlab report`. Its warnings are logged, and returned in `resources["warnings"]`."""

    suffix: str
    answers_only = False
    arguments = List(Unicode(), help="Options for `quorumlab report`, such as --no-code.").tag(config=True)

    def from_notebook_node(self, nb: NotebookNode, resources: Any = None, **kw: Any) -> tuple[Any, Any]:
        nb, resources = super().from_notebook_node(nb, resources, **kw)
        metadata = resources["metadata"]
        # The copy keeps the notebook's name, which is the default title and appears in messages.
        name = Path(metadata.get("name") or "notebook").name
        images = Path(metadata.get("path") or ".").resolve()
        with tempfile.TemporaryDirectory(prefix="quorumlab-report-") as folder:
            source, target = Path(folder, f"{name}.ipynb"), Path(folder, f"{name}{self.suffix}")
            nbformat.write(nb, source)
            options = [*self.arguments, f"--out={target}", f"--resource-path={images}"]
            if self.answers_only:
                options.append("--answers")
            warnings = run_report(source, options, resources.get("root_dir"))
            content = target.read_bytes()
        for warning in warnings:
            self.log.warning("%s", warning)
        resources.update(output_extension=self.suffix, warnings=warnings)
        if self.answers_only:
            resources["output_suffix"] = "-answers"
        return content.decode() if self.suffix == ".html" else content, resources


def run_report(source: Path, options: list[str], cwd: str | None) -> list[str]:
    """Runs the command and returns its warnings. The report may include images from anywhere below `cwd`."""
    command = [*read_installation()["command"], "report", str(source), *options]
    try:
        result = subprocess.run(
            command,
            cwd=cwd,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            encoding="utf-8",
            errors="replace",
        )
    except OSError as error:
        raise ConversionException(f"Cannot start {command[0]}: {error.strerror}. {SETUP_ADVICE}") from None
    messages = result.stderr.replace(f"{source.parent}{os.sep}", "").strip()
    if result.returncode != 0:
        raise ConversionException(messages or f"`quorumlab report` exited with code {result.returncode}.")
    return [line.removeprefix("warning: ") for line in messages.splitlines()]


class PDFReportExporter(ReportExporter):
    suffix = ".pdf"
    output_mimetype = "application/pdf"


class AnswersPDFExporter(PDFReportExporter):
    answers_only = True


class WordReportExporter(ReportExporter):
    suffix = ".docx"
    output_mimetype = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"


class HTMLReportExporter(ReportExporter):
    suffix = ".html"
    output_mimetype = "text/html"


class OfflineSlidesExporter(SlidesExporter):
    """The workbook's slides. A server does not read jupyter_nbconvert_config.json, which selects them."""

    def __init__(self, **kw: Any) -> None:
        super().__init__(**read_installation()["slides"], **kw)


class StaticMarkdownExporter(MarkdownExporter):
    """Markdown in which a game appears as its diagram or its goal, not as a script."""

    def __init__(self, **kw: Any) -> None:
        super().__init__(**kw)
        self.register_preprocessor(remove_game_scripts, enabled=True)


def remove_game_scripts(nb: NotebookNode, resources: Any) -> tuple[NotebookNode, Any]:
    for cell in nb.cells:
        for output in cell.get("outputs", []):
            if output.get("data", {}).get("text/html", "").startswith("<div data-ql-"):
                del output.data["text/html"]
    return nb, resources
