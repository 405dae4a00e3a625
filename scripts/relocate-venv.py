"""Adapts the virtual environment that runs this script to its present path, without a download.

Usage: python relocate-venv.py FOLDER, where FOLDER holds the package pip.

Installed packages work anywhere, but commands such as `jupyter` name their Python by its absolute path.
"""

import re
import shlex
import sys
import sysconfig
import tempfile
import venv
from importlib.metadata import distributions
from pathlib import Path

# The second form is how installers name a Python whose path is long or has a space.
SHEBANG = re.compile(rb"#!/.*/bin/python[\d.]*\n|#!/bin/sh\n'''exec' .*\n' '''\n")


def rewrite_commands(packages: Path, commands: Path) -> None:
    sys.path.append(sys.argv[1])
    from pip._vendor.distlib.scripts import ScriptMaker

    with tempfile.TemporaryDirectory() as sources:
        maker = ScriptMaker(sources, str(commands))
        maker.clobber = maker.force = True
        maker.variants = {""}
        quoted = shlex.quote(sys.executable)
        if sys.platform != "win32" and quoted != sys.executable:
            # distlib's own quoting lets the shell expand a $. The space makes it use the shell.
            maker.executable = f"{quoted} "  # type: ignore[assignment, unused-ignore]
        for command in commands.iterdir():
            content = command.read_bytes() if command.is_file() and not command.is_symlink() else b""
            if shebang := SHEBANG.match(content):
                Path(sources, command.name).write_bytes(b"#!python\n" + content[shebang.end() :])
                maker.make(command.name)
        # On Windows the commands are executables, which have to be generated again. Elsewhere, this also
        # repairs one that an interruption has cut off.
        for package in distributions(path=[str(packages)]):
            for entry in package.entry_points.select(group="console_scripts"):
                maker.make(f"{entry.name} = {entry.value}")


def main() -> None:
    packages = Path(sysconfig.get_path("purelib"))
    if sys.prefix == sys.base_prefix or not packages.is_dir():
        sys.exit("This environment was made for another version of Python.")
    rewrite_commands(packages, Path(sysconfig.get_path("scripts")))
    builder = venv.EnvBuilder()
    builder.setup_scripts(builder.ensure_directories(sys.prefix))


main()
