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
        "Scenarios, the whiteboard, and the paper's figures",
        {"Experiments": ("try-a-setting", "election-timeouts", "find", "new-live")},
    ),
    TEACH: Entrance(
        "Teach",
        "Classes, homework and exams",
        {"": ("class-plans", "set-homework", "grade-homework", "exam")},
    ),
    MORE: Entrance(
        "More",
        "Other commands for teachers",
        {
            "In a class": ("present", "add-slide", "poll", "handout", "export-picture"),
            "Progress of students": ("class-report", "progress-table", "students"),
            "Your own lessons": (
                "write-lesson", "my-lessons", "record-acts", "own-lessons", "no-own-lessons",
            ),
        },
    ),
    "build": Entrance(
        "Build your own Raft",
        "Write its rules, or check your Go lab",
        {
            "Your code": ("check-implementation", "write-raft", "import-log"),
            "Real servers to compare with": ("new-live", "replace-lost"),
        },
    ),
    "logs": Entrance(
        "Read the logs of a real cluster",
        "etcd, Consul, NATS, Kafka",
        {
            "Open log files": ("open-folder", "open", "paste-session", "import-log"),
            "After you have opened them": ("what-happened",),
        },
    ),
}  # fmt: skip
"""The entrances by the ids of their pages, in the order of the home page."""
