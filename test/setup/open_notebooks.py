"""Opens notebooks as the server of `npm start` does, without the cost of starting one for each test.

Reads a JSON request per line, and prints whether the notebook's code cells are trusted.
"""

import asyncio
import json
import sqlite3
import sys
from contextlib import closing
from pathlib import Path

from nbformat.sign import NotebookNotary

sys.path.insert(0, str(Path(__file__).parents[2] / "jupyterlab"))

from trust_copies import TrustingContentsManager  # noqa: E402 - it is not installed


async def open_notebook(root: str, path: str, action: str) -> bool:
    with NotebookNotary(data_dir=root) as notary, closing(sqlite3.connect(notary.db_file)) as other:
        manager = TrustingContentsManager(root_dir=root, notary=notary)
        if action == "trust":
            await manager.trust_notebook(path)
        if action == "lock":
            notary.store.db.execute("PRAGMA busy_timeout = 0")
            other.execute("BEGIN EXCLUSIVE")
        cells = (await manager.get(path))["content"].cells
        return all(cell.metadata.trusted for cell in cells if cell.cell_type == "code")


for line in sys.stdin.buffer:
    print(json.dumps(asyncio.run(open_notebook(**json.loads(line)))), flush=True)
