"""Reads a JSON list of [name, source] pairs, and prints each call that uses Python's default encoding.

Ruff's rule PLW1514 would not do: it misses subprocesses, and paths whose type it cannot infer.
"""

import ast
import json
import sys

ALWAYS_TEXT = {"read_text", "write_text", "TextIOWrapper"}
TEXT_BY_DEFAULT = {"open", "fdopen"}
SUBPROCESSES = {"run", "Popen", "check_output"}
TEXT_OPTIONS = {"text", "universal_newlines"}


def uses_default_encoding(call):
    options = {keyword.arg: keyword.value for keyword in call.keywords}
    if "encoding" in options:
        return False
    name = ast.unparse(call.func).split(".")[-1]
    arguments = [*call.args, options.get("mode")]
    texts = [str(node.value) for node in arguments if isinstance(node, ast.Constant)]
    modes = [text for text in texts if text and set(text) <= set("rwaxbt+")]
    if name in TEXT_BY_DEFAULT or (name.endswith("TemporaryFile") and modes):
        return not any("b" in mode for mode in modes)
    return name in ALWAYS_TEXT or (name in SUBPROCESSES and not TEXT_OPTIONS.isdisjoint(options))


for name, source in json.load(sys.stdin.buffer):
    for node in ast.walk(ast.parse(source, name)):
        if isinstance(node, ast.Call) and uses_default_encoding(node):
            print(f"{name}: {ast.unparse(node)}")
