"""Writes log lines, and reads the story of a cluster from them."""

from raftviz.extras.report.cluster_log import clusters_in
from raftviz.extras.report.reading.log_file import read_log
from raftviz.extras.report.reading.log_source import LogSource
from raftviz.extras.report.story import ClusterStory
from tests.extras.report.sample_logs import _patterns, _result


def story_of(folder, program, *lines):
    path = folder / "one.log"
    path.write_text("\n".join(lines) + "\n", encoding="utf-8")
    *_, file = read_log(LogSource.of(path), _patterns()[program])
    story = ClusterStory(_result(clusters_in([file]))[-1])
    list(story.reading())
    return story


def at(seconds, text, source="raft"):
    return f"2026-01-06 10:{int(seconds // 60):02}:{seconds % 60:09.6f} I | {source}: {text}"
