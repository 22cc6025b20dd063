"""Tests of the version, which depends on the number of commits. `.ci/run` compares the version of the wheel."""

import runpy
import shutil
import subprocess
from pathlib import Path

import pytest

from raftviz.version import RELEASE

pytestmark = pytest.mark.not_in_wine("Wine has no Git")


@pytest.fixture
def project(tmp_path: Path, clone: Path) -> Path:
    """Return a small project with the module that determines the version."""
    project = tmp_path / "project"
    (project / "raftviz").mkdir(parents=True)
    (project / "pyproject.toml").touch()
    shutil.copy(clone / "raftviz" / "version.py", project / "raftviz")
    return project


def git(folder: Path, *arguments: str) -> str:
    identity = ["-c", "user.name=Ada", "-c", "user.email=ada@example.com"]
    done = subprocess.run(
        ["git", *identity, "-C", folder, *arguments], check=True, capture_output=True, text=True
    )
    return done.stdout.strip()


def commit(project: Path, count: int) -> None:
    if not (project / ".git").exists():
        git(project, "init")
        git(project, "add", ".")
    for number in range(count):
        git(project, "commit", "--allow-empty", "--message", str(number))


def version_of(project: Path) -> str:
    return runpy.run_path(str(project / "raftviz" / "version.py"))["version"]()


@pytest.mark.slow
def test_each_commit_increases_the_version(project: Path) -> None:
    commit(project, 9)
    assert version_of(project) == f"{RELEASE}.post9"
    commit(project, 1)
    assert version_of(project) == f"{RELEASE}.post10"


@pytest.mark.slow
def test_a_worktree_has_the_version_of_its_own_commit(project: Path) -> None:
    commit(project, 2)
    git(project, "worktree", "add", "../older", "HEAD~1")

    assert version_of(project.with_name("older")) == f"{RELEASE}.post1"


@pytest.mark.slow
def test_a_shallow_clone_has_the_id_of_the_commit_instead_of_a_number(project: Path) -> None:
    commit(project, 3)
    git(project, "clone", "--depth=1", project.as_uri(), "../shallow")

    version = version_of(project.with_name("shallow"))

    assert version == f"{RELEASE}+shallow.g{git(project, 'rev-parse', '--short', 'HEAD')}"


def test_an_unpacked_archive_has_no_number_even_inside_another_repository(project: Path) -> None:
    git(project.parent, "init")
    git(project.parent, "commit", "--allow-empty", "--message", "unrelated")

    assert version_of(project) == RELEASE


def test_a_source_distribution_keeps_its_version(project: Path) -> None:
    commit(project, 1)
    (project / "PKG-INFO").write_text(
        "Metadata-Version: 2.4\nName: raftviz\nVersion: 0.2.0.post7\n"
    )

    assert version_of(project) == "0.2.0.post7"
