"""The ids in the guided versions of the bug hunts, and stored progress in them."""

from raftviz.teaching.lessons.progress.student_progress import ProgressStore

GUIDED = {
    "old-entries": (
        (
            "do-you-remember",
            "two-of-three-servers",
            "a-program-with-a-bug",
            "lose-the-command",
            "find-the-missing-condition",
            "count-only-entries-of-the-current-term",
            "summary",
        ),
        (
            "s3-asks-s2-for-its-vote-does-s2-vote-for-s3",
            "when-will-s1-commit-old-2-this-time",
            "s1-will-send-old-2-to-s2-again-which-additional-condition-prevents-s1-from-committing-old-2-too-early",
        ),
    ),
    "unwritten-entries": (
        (
            "do-you-remember",
            "a-program-with-a-bug",
            "lose-the-command",
            "find-the-wrong-line",
            "save-first-then-respond",
            "summary",
        ),
        (
            "a-client-sends-x-1-is-x-1-on-the-disk-of-s2-when-s1-commits-it",
            "on-which-disks-is-x-1-when-s1-commits-it",
            "which-change-makes-sure-that-x-1-is-on-two-disks-before-s1-commits-it",
        ),
    ),
    "told-too-early": (
        (
            "do-you-remember",
            "when-to-say-done",
            "what-it-costs",
            "find-the-wrong-line",
            "the-right-moment",
            "summary",
        ),
        (
            "then-the-client-c1-sends-5-to-s1-does-c1-receive-a-response-from-s1",
            "then-c1-sends-5-to-s1-what-happens-this-time",
            "what-do-all-of-them-count-when-their-logs-agree-again",
            "s1-will-be-cut-off-again-which-change-prevents-s1-from-responding-too-early",
        ),
    ),
}
"""The ids of the steps and of the questions in the guided versions."""


def guided_progress(name: str, steps: int) -> ProgressStore:
    """Return a store with this number of finished steps, and an answer to each guided question."""
    store = ProgressStore(student="Ada")
    for step in GUIDED[name][0][:steps]:
        store.step_done(name, step)
    for at, question in enumerate(GUIDED[name][1]):
        store.answered(name, question, right=at > 0)
    return store
