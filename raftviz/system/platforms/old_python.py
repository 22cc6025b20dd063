"""Tell the user of an old Python how to get a newer one. Python 3.6 must be able to run this file."""

import os

from raftviz.system.platforms import IS_MACOS, IS_WINDOWS


def advice() -> str:
    """Return the command for a newer Python on this computer, or else say how to install one."""
    for minor in range(30, 10, -1):
        name = f"python3.{minor}"
        if any(os.path.isfile(os.path.join(folder, name)) for folder in os.get_exec_path()):
            return f"This computer also has Python 3.{minor}. Run `{name} -m raftviz`."
    download = "Install Python from https://www.python.org/downloads/"
    if IS_WINDOWS:
        return f"{download}, then run `py -3 -m raftviz`."
    if IS_MACOS:
        return (
            f"Updating macOS won't give you a newer Python. {download} or with `brew install python`. Then "
            "open a new terminal and run `python3 -m raftviz` again."
        )
    return (
        "Install a newer Python with your package manager. Then use it to start raftviz, as in `python3.11 -m "
        "raftviz`."
    )
