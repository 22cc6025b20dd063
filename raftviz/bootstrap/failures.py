"""Explain why pip or apt-get has failed."""

import re

from raftviz.system.platforms.installation import is_too_old_for_qt
from raftviz.system.platforms.terminal import venv_python_name

# Common causes of a failed installation. Each key is a regular expression for the output of pip or apt-get,
# and its value says what the user can do. If several expressions match, the first one is right.
CAUSES = {
    "CERTIFICATE_VERIFY_FAILED|certificate verify failed|confirming the ssl certificate": (
        "The package index's certificate isn't trusted. Many companies use their own certificate. Ask your "
        "administrator for the file, and set the PIP_CERT environment variable to its path."
    ),
    "ProxyError|Proxy Authentication Required|Cannot connect to proxy": (
        "The proxy refused the connection or didn't respond. Check the HTTPS_PROXY environment variable."
    ),
    (
        "NewConnectionError|NameResolutionError|ConnectTimeoutError|ReadTimeoutError|ConnectionResetError"
        "|RemoteDisconnected|Failed to establish a new connection|Temporary failure|Could not resolve"
        "|Could not connect"
    ): "The package index can't be reached. Check your network connection.",
    "No space left on device|Disk quota exceeded": "The disk is full. Delete some files.",
    "requires a different Python": "This version of raftviz doesn't work with your Python. Use a newer one.",
    r"HTTP error 40[13]|40[13] Client Error": (
        "The package index denied access. Check its address and your password with "
        f"`{venv_python_name()} -m pip config list`."
    ),
    "No matching distribution found for (?i:PySide6|shiboken6)": (
        "The package index doesn't have PySide6 for your Python and operating system. Use a 64-bit Python "
        "from python.org that PySide6 supports (the latest one may be too new). Also check the index "
        f"address with `{venv_python_name()} -m pip config list`."
    ),
    # pip prints the same line if the index refuses the access, or if the address is wrong.
    "No matching distribution found": (
        "One of them isn't in the package index. Check the index address with "
        f"`{venv_python_name()} -m pip config list`, or try a different Python version."
    ),
}

_OLD_MACOS = (
    "The app needs macOS 13 or later, and a different Python won't help. Until you can update, ask your "
    "teacher to export the lessons as pages that play in a browser. To update, go to System Preferences › "
    "Software Update."
)

# A line of ``pip config list`` with a setting that can prevent the installation. raftviz does not override
# these settings, because pip offers no way to do so, or because they can be the rules of an administrator.
_OBSTACLE = re.compile(
    r"^(global|install|:env:)\.(target|root|require-hashes|no-index|no-binary|no-build-isolation|no-use-pep517"
    r"|constraint|build-constraint|requirement|platform|python-version|implementation|abi)=",
    re.MULTILINE,
)


def _advice_on_settings(settings: str) -> str:
    """Return sentences about the obstacles in the output of ``pip config list``, or an empty text."""
    names = [
        f"PIP_{name.upper().replace('-', '_')}" if section == ":env:" else f"“{name}”"
        for section, name in _OBSTACLE.findall(settings)
    ]
    if not names:
        return ""
    return (
        f"A pip setting may be the cause: {' or '.join(names)}. Find it with `{venv_python_name()} -m pip "
        "config debug` and remove it for this installation."
    )


def failure_message(what: str, output: str, settings: str = "") -> str:
    """Return the important lines of a command's output, and a sentence with the cause of the failure.

    ``what`` says what has failed. ``settings`` is the output of ``pip config list``.
    """
    known = (cause for cause in CAUSES.items() if re.search(cause[0], output))
    cause, advice = next(known, ("^E: ", ""))
    if "PySide6" in cause and is_too_old_for_qt():
        advice = _OLD_MACOS
    elif not advice or cause.startswith("No matching distribution"):
        advice = (
            f"{advice} {_advice_on_settings(settings)}".strip()
            or "See the lines above for what to fix."
        )
    # pip prints some lines twice, because it starts another pip to build raftviz.
    lines = dict.fromkeys(line.strip()[:300] for line in output.splitlines() if line.strip())
    signs = re.compile(f"^Looking in indexes|^error: (?!subprocess-exited)|{cause}", re.IGNORECASE)
    important = [line for line in lines if signs.search(line)] or [*lines]
    return "\n".join(
        [*(f"  {line}" for line in important[-4:]), f"{what}. {advice} Then start raftviz again."]
    )
