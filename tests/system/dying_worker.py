"""A job that kills its worker process once."""

import os
from pathlib import Path


def killed_once(path: str) -> str:
    """Kill the worker process on the first call with a path that ends in ``.lethal``."""
    file = Path(path)
    if file.suffix == ".lethal" and not file.exists():
        file.touch()
        os._exit(1)
    return path
