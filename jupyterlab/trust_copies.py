"""Signs a copy in work/ as JupyterLab opens it, if trusting it enables nothing that is not trusted already.

The server checks and signs the very notebook that it is about to send, so the file cannot change in between.
docs/contributing/architecture.md describes the rule.
"""

import hashlib
import json
import re
import subprocess
from collections.abc import Iterable, Iterator
from itertools import chain
from pathlib import Path
from typing import Any

from nbformat import NotebookNode, v4
from nbformat.sign import NotebookNotary
from safe_files import SafeContentsManager

PLOT = "application/vnd.plotly.v1+json"

# The output that carries the stamp of printed text, after normalize_output.
EMPTY_DISPLAY: dict[str, Any] = {"output_type": "display_data", "data": {}, "metadata": {}, "text": None}

# A copy with an unknown output is compared with all of them each time that it is opened.
MAX_VERSIONS = 30

# What a damaged file raises, such as the backup of a repaired copy or a commit with conflict markers.
DAMAGE = (ValueError, LookupError, TypeError, AttributeError)


class TrustingContentsManager(SafeContentsManager):
    """The contents manager of a server whose root is the checkout."""

    def mark_trusted_cells(self, nb: NotebookNode, path: str = "") -> None:
        folder, _, name = path.strip("/").rpartition("/")
        try:
            is_unsigned_copy = folder == "work" and not self.notary.check_signature(nb)
            if is_unsigned_copy and is_trustworthy(nb, name, Path(self.root_dir), self.notary):
                self.notary.sign(nb)
            super().mark_trusted_cells(nb, path)
        except Exception as error:
            # Neither a locked database nor a malformed file may keep the student from their answers.
            self.log.warning("%s opens as not trusted, because the check failed: %r", path, error)
            self.notary.mark_cells(nb, False)


def is_trustworthy(notebook: NotebookNode, name: str, root: Path, notary: NotebookNotary) -> bool:
    """Whether work/NAME is a copy whose active content all comes from its original or from signed backups."""
    original = notebook.metadata.get("quorumlab_release", {}).get("name", "")
    # The notebook supplies this name, so it must not lead out of notebooks/.
    if not re.fullmatch(r"[\w-]+\.ipynb", original):
        return False
    backups = sorted((root / "work" / "backups").glob("*.ipynb.bak"), reverse=True)
    own = [path for path in backups if f"{path.name.rsplit('.', 4)[0]}.ipynb" == name]
    # Under another name it could be a download or a submission, unless it was trusted before an update.
    if name != original and not any(is_signed(backup, notary) for backup in read_files(own)):
        return False
    versions = read_originals(root, original)
    latest = next(versions, None)
    if latest is None:
        return False
    # An update may have moved an answer here from another copy, which it then backed up too.
    others = [path for path in backups if path not in own]
    # The likeliest sources come first, each with whether it needs a signature.
    sources = chain(
        [(latest, False)],
        ((backup, True) for backup in read_files(own)),
        ((version, False) for version in versions),
        ((backup, True) for backup in read_files(others)),
    )
    unknown = hash_active_content(notebook)
    for content, needs_signature in sources:
        try:
            # As plain JSON, which is several times faster than nbformat.
            found = unknown & hash_active_content(json.loads(content))
        except DAMAGE:
            continue
        if found and (not needs_signature or is_signed(content, notary)):
            unknown -= found
        if not unknown:
            return True
    return False


def is_signed(content: bytes, notary: NotebookNotary) -> bool:
    """A signature covers a notebook's content and not its path, so a backup keeps that of its copy."""
    try:
        return bool(notary.check_signature(v4.reads(content.decode("utf-8"))))
    except DAMAGE:
        return False


def hash_active_content(notebook: dict[str, Any]) -> set[bytes]:
    """Hashes each part of a notebook that JupyterLab treats differently once it is trusted."""
    # A widget's state includes its script.
    parts = [notebook["metadata"]["widgets"]] if "widgets" in notebook["metadata"] else []
    for cell in notebook["cells"]:
        parts.extend(normalize_output(output) for output in cell.get("outputs", []))
        source = "".join(cell["source"])
        # Text is always sanitized, but with trust its buttons run JupyterLab's commands without asking.
        if "data-commandlinker" in source.lower():
            parts.append(source)
    active = (part for part in parts if part != EMPTY_DISPLAY)
    return {hashlib.sha256(json.dumps(part, sort_keys=True).encode("ascii")).digest() for part in active}


def normalize_output(output: dict[str, Any]) -> dict[str, Any]:
    """Removes the differences that copying, opening and saving a notebook make."""
    bundle = output.get("data", {})
    data = {mime: value if mime.endswith("json") else join_lines(value) for mime, value in bundle.items()}
    if PLOT in data:
        # JupyterLab may have added a PNG to a plot that it drew. A PNG needs no trust.
        data.pop("image/png", None)
    # Copying adds a stamp, which is compared with the cell's lines and never displayed.
    metadata = {key: value for key, value in output.get("metadata", {}).items() if key != "quorumlab_stamp"}
    return {**output, "data": data, "metadata": metadata, "text": join_lines(output.get("text"))}


def join_lines(text: object) -> object:
    return "".join(text) if isinstance(text, list) else text


def read_originals(root: Path, name: str) -> Iterator[bytes]:
    """Yields the versions of notebooks/NAME, newest first. A copy keeps the outputs of an earlier one."""
    path = f"notebooks/{name}"
    commits = list_commits(root, path)
    if commits is not None:
        return read_blobs(root, (f"{commit}:{path}" for commit in commits))
    # Without git, only the table of contents tells an original from a file that was saved beside it.
    is_listed = f"]({name})" in (root / "notebooks" / "README.md").read_text(encoding="utf-8")
    return read_files([root / path] if is_listed else [])


def list_commits(root: Path, path: str) -> list[str] | None:
    """Lists the last commits that changed a file, or returns None if git cannot read the checkout."""
    if not (root / ".git").exists():
        return None
    try:
        command = ["git", "rev-list", f"--max-count={MAX_VERSIONS}", "HEAD", "--", path]
        return subprocess.check_output(command, cwd=root, encoding="ascii", stderr=subprocess.DEVNULL).split()
    except (OSError, subprocess.CalledProcessError):
        return None


def read_blobs(root: Path, revisions: Iterable[str]) -> Iterator[bytes]:
    """Reads files from git on demand, in one process, because starting one is slow on Windows."""
    command = ["git", "cat-file", "--batch"]
    with subprocess.Popen(command, cwd=root, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as git:
        assert git.stdin and git.stdout
        for revision in revisions:
            git.stdin.write(f"{revision}\n".encode())
            git.stdin.flush()
            # "ID blob SIZE", or "REVISION missing" for a commit that deleted the file.
            size = git.stdout.readline().split()[-1]
            if size.isdigit():
                yield git.stdout.read(int(size) + 1)


def read_files(paths: Iterable[Path]) -> Iterator[bytes]:
    return (path.read_bytes() for path in paths if path.is_file())
