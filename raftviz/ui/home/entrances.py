"""The jobs besides learning, and the commands that belong to each job."""

from typing import NamedTuple


class Entrance(NamedTuple):
    """A job with its own page. ``sections`` contains the ids of its commands, by heading."""

    title: str
    about: str
    sections: dict[str, tuple[str, ...]]


LEARN, EXPLORE, TESTS, OWN_LESSONS, PRACTICE = (
    "learn",
    "explore",
    "tests",
    "own-lessons",
    "practice",
)
TEACH, CLASSES, MORE = "teach", "classes", "more"
"""The ids of pages that show more than commands. The id of an optional chapter's page is its title."""

ENTRANCES = {
    EXPLORE: Entrance(
        "Explore",
        "Scenarios, data centers, and the whiteboard",
        {"Experiments": ("try-a-setting", "election-timeouts", "find", "new-live")},
    ),
    TEACH: Entrance(
        "Teach",
        "Demos, classes, homework, and exams",
        {"": ("class-plans", "new-demo", "set-homework", "grade-homework", "exam")},
    ),
    MORE: Entrance(
        "More",
        "More tools for teachers",
        {
            "In class": ("present", "add-slide", "poll", "handout", "export-picture"),
            "Student progress": ("class-report", "progress-table", "students"),
            "Your own lessons": (
                "write-lesson", "my-lessons", "record-acts", "own-lessons", "no-own-lessons",
            ),
        },
    ),
    "logs": Entrance(
        "Read logs from a real cluster",
        "etcd, Consul, NATS, Kafka",
        {
            "Open log files": ("open-folder", "open", "paste-session", "import-log"),
            "Once the logs are open": ("what-happened",),
            "Compare with real servers": ("new-live", "replace-lost"),
        },
    ),
}  # fmt: skip
"""The entrances by the ids of their pages, in the order of the home page."""
