"""nbconvert exporters that run `quorumlab report`, and a server extension for JupyterLab's export menu."""


def _jupyter_server_extension_points() -> list[dict[str, str]]:
    return [{"module": "quorumlab_nbconvert.menu"}]
