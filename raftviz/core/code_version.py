"""Identify the code of raftviz, because a result must not depend on the worker that has computed it."""

from functools import cache
from hashlib import blake2b

from raftviz.resources import PACKAGE_FOLDER
from raftviz.version import RELEASE

_PACKAGES_OF_RUNS = ("raft", "core/sim", "core/properties")
"""The packages whose code determines the result of a run."""


@cache
def code_version(*packages: str) -> str:
    """Return the release of raftviz with a hash of the code for runs, and of the code in these packages."""
    taken = blake2b(RELEASE.encode(), digest_size=8)
    for package in (*_PACKAGES_OF_RUNS, *packages):
        if not (PACKAGE_FOLDER / package).is_dir():
            raise FileNotFoundError(f"raftviz has no package “{package}”")
        for file in sorted((PACKAGE_FOLDER / package).rglob("*.py")):
            taken.update(file.read_bytes())
    return f"{RELEASE} ({taken.hexdigest()})"


def version_fault(wanted: str, *packages: str) -> str:
    """Return an error message if this worker has another version than ``wanted``, otherwise ""."""
    if wanted == code_version(*packages):
        return ""
    return (
        f"a worker has raftviz {code_version(*packages)}, but this machine has {wanted}. "
        "Install the same version everywhere."
    )
