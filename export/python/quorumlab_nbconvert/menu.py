"""The server extension behind File > Save and Export Notebook As.

It overrides the server's nbconvert routes instead of nbconvert's exporters, so that
`jupyter nbconvert --to html` and nbgrader's feedback stay as they are.
"""

import asyncio
import base64
import shutil
from importlib.metadata import entry_points
from logging import Logger
from pathlib import Path
from typing import Any
from urllib.parse import quote

from jinja2 import Environment, PackageLoader
from jupyter_core.utils import ensure_async
from jupyter_server.auth.decorator import authorized
from jupyter_server.base.handlers import APIHandler, path_regex
from jupyter_server.nbconvert.handlers import NbconvertFileHandler, respond_zip
from jupyter_server.serverapp import ServerApp
from jupyter_server.utils import url_path_join
from nbformat import NotebookNode
from tornado import web
from traitlets import List, Unicode, import_item
from traitlets.config import Configurable

# JupyterLab labels an entry with its format's name.
ANSWERS = "PDF of my answers"
# Menu entry -> class in exporters.py. Loaded on demand, because importing nbconvert slows the server's start.
EXPORTERS = {
    "pdf": "PDFReportExporter",
    ANSWERS: "AnswersPDFExporter",
    "word": "WordReportExporter",
    "html": "HTMLReportExporter",
    "markdown": "StaticMarkdownExporter",
    "slides": "OfflineSlidesExporter",
}
TEMPLATES = Environment(loader=PackageLoader("quorumlab_nbconvert"), autoescape=True)


class ExportMenu(Configurable):
    hidden_formats = List(
        Unicode(),
        default_value=["asciidoc", "latex", "rst", "webhtml", "webpdf", "qtpdf", "qtpng"],
        help="Formats that the menu omits. The defaults need Pandoc, Inkscape, Playwright or Qt.",
    ).tag(config=True)


def load_exporter(name: str) -> Any:
    return import_item(f"quorumlab_nbconvert.exporters.{EXPORTERS[name]}")


def list_formats(hidden: list[str], log: Logger) -> dict[str, dict[str, str]]:
    from nbconvert.exporters.base import ExporterDisabledError, get_exporter

    # Not nbconvert's get_export_names, which fails if any one exporter cannot be imported.
    installed = sorted(entry_points(group="nbconvert.exporters").names - EXPORTERS.keys())
    formats = {}
    for name in [*EXPORTERS, *installed]:
        if name in [*hidden, "report-pdf", "report-docx", "report-html"]:
            continue
        try:
            exporter = load_exporter(name) if name in EXPORTERS else get_exporter(name)
            formats[name] = {"output_mimetype": exporter.output_mimetype}
        except ExporterDisabledError:
            pass
        except Exception as error:
            log.warning("The export menu omits %s, because its exporter does not load: %r", name, error)
    return formats


def uses_stock_exporter(notebook: NotebookNode, name: str) -> bool:
    """On a shared server, notebooks of other kernels keep nbconvert's exporters wherever those can run."""
    kernel = notebook.metadata.get("kernelspec", {})
    if kernel.get("name", "quorumlab") == "quorumlab" or kernel.get("language") == "typescript":
        return False
    if name == "pdf":
        return all(map(shutil.which, ["xelatex", "pandoc"]))
    return name not in ("word", ANSWERS)


class FormatsHandler(APIHandler):
    auth_resource = "nbconvert"

    @web.authenticated
    @authorized
    async def get(self) -> None:
        hidden = ExportMenu(config=self.config).hidden_formats
        self.finish(await asyncio.to_thread(list_formats, hidden, self.log))


class ExportHandler(NbconvertFileHandler):
    """Ignores `sanitize_html` for reports: they never contain scripts."""

    @web.authenticated
    @authorized
    async def get(self, format: str, path: str) -> None:
        self.check_xsrf_cookie()
        path = path.strip("/")
        model = await ensure_async(self.contents_manager.get(path=path))
        if model["type"] != "notebook" or uses_stock_exporter(model["content"], format):
            await ensure_async(super().get(format, path))
            return

        metadata = {"name": Path(model["name"]).stem}
        root_dir = None
        if hasattr(self.contents_manager, "_get_os_path"):
            root_dir = self.contents_manager.root_dir
            metadata["path"] = str(Path(self.contents_manager._get_os_path(path)).parent)
        self.set_header("Cache-Control", "no-store")
        try:
            exporter = load_exporter(format)(config=self.config, log=self.log)
            output, resources = await asyncio.to_thread(
                exporter.from_notebook_node, model["content"], {"metadata": metadata, "root_dir": root_dir}
            )
        except Exception as error:
            self.log.error("%s could not be exported: %s", path, error)
            self.set_status(500)
            self.send_page(filename=model["name"], messages=[str(error)])
            return
        if not respond_zip(self, model["name"], output, resources):
            content = output.encode() if isinstance(output, str) else output
            filename = metadata["name"] + resources.get("output_suffix", "") + resources["output_extension"]
            self.send_file(filename, exporter.output_mimetype, content, resources.get("warnings", []))

    def send_file(self, filename: str, mimetype: str, content: bytes, warnings: list[str]) -> None:
        if self.get_argument("download", "false").lower() == "true":
            # The menu opens a tab for the download, which is the only place to show warnings.
            if warnings and "text/html" in self.request.headers.get("Accept", ""):
                url = f"data:{mimetype};base64,{base64.b64encode(content).decode()}"
                self.send_page(filename=filename, messages=warnings, url=url)
                return
            self.set_attachment_header(filename)
        charset = "; charset=utf-8" if mimetype.startswith("text/") else ""
        self.set_header("Content-Type", mimetype + charset)
        self.finish(content)

    def send_page(self, **values: object) -> None:
        self.set_header("Content-Security-Policy", "sandbox allow-scripts allow-downloads")
        self.finish(TEMPLATES.get_template("result.html.j2").render(values))


def _load_jupyter_server_extension(server: ServerApp) -> None:
    export_route = f"nbconvert/(?P<format>{'|'.join(map(quote, EXPORTERS))}){path_regex}"
    # Tornado tries these before the server's own routes.
    server.web_app.add_handlers(
        ".*$",
        [
            (url_path_join(server.base_url, "api/nbconvert"), FormatsHandler),
            (url_path_join(server.base_url, export_route), ExportHandler),
        ],
    )
