"""JupyterLab as the workbook has it: without the settings and extensions that a machine has for all its users."""

import sys

from jupyter_core import paths

paths.SYSTEM_CONFIG_PATH.clear()
paths.SYSTEM_JUPYTER_PATH.clear()

from jupyterlab.labapp import main  # noqa: E402 - it looks for them as it is loaded

sys.exit(main())
