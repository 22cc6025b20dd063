"""Explain why pip or apt-get has failed."""

import re

from raftviz.system.platforms.installation import is_too_old_for_qt
from raftviz.system.platforms.terminal import venv_python_name

# Common causes of a failed installation. Each key is a regular expression for the output of pip or apt-get,
# and its value says what the user can do. If several expressions match, the first one is right.
CAUSES = {
    "CERTIFICATE_VERIFY_FAILED|certificate verify failed|confirming the ssl certificate": (
        "The certificate of the package index is not trusted. Many companies use a certificate of their own. Ask your"
        " administrator for its file, and set the environment variable PIP_CERT to the path of this file."
    ),
    "ProxyError|Proxy Authentication Required|Cannot connect to proxy": (
        "The proxy refused the connection or did not respond. Check the environment variable HTTPS_PROXY."
    ),
    (
        "NewConnectionError|NameResolutionError|ConnectTimeoutError|ReadTimeoutError|ConnectionResetError"
        "|RemoteDisconnected|Failed to establish a new connection|Temporary failure|Could not resolve"
        "|Could not connect"
    ): "There is no connection to the package index. Check your network connection.",
    "No space left on device|Disk quota exceeded": "The disk is full. Delete some files.",
    "requires a different Python": (
        "This version of raftviz needs another version of Python. Start it with a newer Python."
    ),
    r"HTTP error 40[13]|40[13] Client Error": (
        "The package index refused the access. Check its address and your password with"
        f" `{venv_python_name()} -m pip config list`."
    ),
    "No matching distribution found for (?i:PySide6|shiboken6)": (
        "The package index offers no PySide6 for this Python on this system. Use a 64-bit Python from python.org,"
        " in a version that PySide6 supports: the newest version can be too new. Also check the address of the"
        f" index with `{venv_python_name()} -m pip config list`."
    ),
    # pip prints the same line if the index refuses the access, or if the address is wrong.
    "No matching distribution found": (
        "The package index does not offer one of them. Check the address of the index with"
        f" `{venv_python_name()} -m pip config list`, or use another version of Python."
    ),
}

_OLD_MACOS = (
    "The window needs macOS 13 or later, and another Python does not help. Until you can update, your teacher"
    " can export lessons as pages that play in a browser. To update, choose System Preferences › Software Update."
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
        f"A setting of pip can be the cause: {' or '.join(names)}. Find the setting with"
        f" `{venv_python_name()} -m pip config debug`, and remove it for this installation."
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
        advice = f"{advice} {_advice_on_settings(settings)}".strip() or "The lines above say why."
    # pip prints some lines twice, because it starts another pip to build raftviz.
    lines = dict.fromkeys(line.strip()[:300] for line in output.splitlines() if line.strip())
    signs = re.compile(f"^Looking in indexes|^error: (?!subprocess-exited)|{cause}", re.IGNORECASE)
    important = [line for line in lines if signs.search(line)] or [*lines]
    return "\n".join(
        [*(f"  {line}" for line in important[-4:]), f"{what}. {advice} Then start raftviz again."]
    )
