"""Asks before the files that a plan or a lesson needs replace other files."""

from collections.abc import Callable, Sequence

from raftviz.teaching.slides.needed_files import FileCopy, names_text


def confirm_copies(
    copies: Sequence[FileCopy],
    ask: Callable[..., object],
    save: Callable[[Sequence[FileCopy]], object],
) -> None:
    """Call ``save`` with the copies to write. ``ask`` shows a question with answers, and adds *Cancel*."""
    replacing = [copy for copy in copies if copy.replaces]
    if not replacing:
        save(copies)
        return
    others = [copy for copy in copies if copy not in replacing]
    ask(
        f"Replace {names_text(replacing)} in that folder?",
        "The folder already has different files with the same names as yours. If you keep them, the saved "
        "document will show those files instead.",
        ("keep", "Keep existing files", lambda: save(others)),
        ("replace", "Replace", lambda: save(copies)),
    )


def copied_text(copies: Sequence[FileCopy]) -> str:
    """Return a sentence that names the copied files, or an empty text."""
    return f"raftviz also copied {names_text(copies)} into this folder." if copies else ""
