"""Find a name for a new file."""

import os
from itertools import count
from pathlib import Path


def unused_path(path: Path, ending: str = "") -> Path:
    """Return ``path``, or if that name is taken, the first free one of ``name-2.txt``, ``name-3.txt``, and so on.

    ``ending`` is a suffix with several dots that the name may have, such as ``.plan.md``.
    """
    ending = ending if ending and path.name.endswith(ending) else path.suffix
    stem = path.name.removesuffix(ending)
    names = (path.name if number == 1 else f"{stem}-{number}{ending}" for number in count(1))
    return next(free for free in map(path.parent.joinpath, names) if not os.path.lexists(free))
