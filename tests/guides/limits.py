"""The limits of files, with the constants in the code that contain them."""

import importlib

UNITS = {
    "GiB": 1 << 30,
    "MiB": 1 << 20,
    "GB": 10**9,
    "MB": 10**6,
    "million": 10**6,
    "days": 24 * 3600 * 10**6,
    "hours": 3600 * 10**6,
    "s": 10**6,
    "ms": 1_000,
    "seconds": 1_000,  # for constants in ms
}
"""What the value in the code is divided by. Times in the code are in µs."""

LIMITS = {
    "Limits of scenarios": {
        "maximum size of a file": ("scenario.text_file.MAX_SIZE", "MiB"),
        "maximum length of a line": ("scenario.tokens.MAX_LINE", "characters"),
        "maximum length of a command": ("scenario.tokens.MAX_COMMAND", "characters"),
        "maximum length of a condition": ("scenario.condition_parser.MAX_CONDITION", "characters"),
        "maximum number of names, numbers and operators in a condition": (
            "scenario.condition_parser._MAX_NODES",
            "",
        ),
        "maximum length of the name of a branch or a bookmark": (
            "system.text_rules.LONGEST_NAME",
            "characters",
        ),
        "maximum length of a note that you write in the window": (
            "session.undo.LONGEST_NOTE",
            "characters",
        ),
        "maximum number of servers": ("sim.settings.MAX_SERVERS", ""),
        "maximum number of branches": ("scenario.statement_grammar.MAX_BRANCHES", ""),
        "maximum number of bookmarks": ("scenario.statement_grammar.MAX_BRANCHES", ""),
        "maximum number of events in all branches": ("scenario.runner.MAX_EVENTS", ""),
        "maximum number of messages in flight": ("scenario.runner.MAX_MESSAGES", ""),
        "longest duration, such as in `run 200ms`": ("scenario.tokens.MAX_DURATION_US", "hours"),
        "latest time after `at`": ("scenario.tokens.MAX_INSTANT_US", "days"),
        "shortest interval in `requests every`": (
            "scenario.tokens.MIN_REQUEST_INTERVAL_US",
            "ms",
        ),
        "shortest time in `election-timeout` and `heartbeat`": (
            "sim.server_settings.SHORTEST_TIMER_US",
            "ms",
        ),
        "longest time in `election-timeout`, `heartbeat`, `disk` and `apply`": (
            "sim.server_settings.LONGEST_SETTING_US",
            "hours",
        ),
        "highest number of a client after `from`, such as 9 for C9": (
            "scenario.tokens.MAX_CLIENTS",
            "",
        ),
        "highest term in a `server` line": ("scenario.cluster_grammar._MAX_TERM", ""),
    },
    "Limits of logs": {
        "maximum number of files, including those in folders and archives": (
            "imports.source_search.MAX_FILES",
            "",
        ),
        "maximum size of all files": ("imports.log_source.MAX_BYTES", "GB"),
        "maximum size of the data from a pipe": ("system.input_copy.MAX_COPY", "GB"),
        "maximum size of all archives after unpacking": ("imports.log_archives.MAX_UNPACKED", "GB"),
        "how many times as large data can become when it is unpacked": (
            "imports.log_source.MAX_RATIO",
            "",
        ),
        "unpacked size up to which this ratio does not matter": (
            "imports.log_source.ANY_RATIO",
            "MB",
        ),
        "maximum size of a line of a log; longer lines are skipped": (
            "imports.log_blocks.LONGEST_LINE",
            "MB",
        ),
        "number of bytes in a line that the patterns of known programs read": (
            "imports.line_matching.LONGEST_MATCH",
            "",
        ),
        "maximum size of a log for ShiViz": ("imports.log_lines.LARGEST_SHIVIZ_LOG", "MB"),
        "levels of archives within archives": ("imports.source_search.MAX_DEPTH", ""),
        "how often one file can be compressed": ("imports.log_source.MAX_COMPRESSIONS", ""),
        "maximum number of lines about Raft that the window shows as events": (
            "files.log_files.MAX_SHOWN",
            "",
        ),
        "maximum size of a pattern file": ("imports.log_pattern.LARGEST_PATTERN", "characters"),
        "maximum number of `[[line]]` blocks in a pattern file": (
            "imports.log_pattern.MOST_LINE_PATTERNS",
            "",
        ),
        "maximum length of an expression": ("imports.log_pattern.LONGEST_EXPRESSION", "characters"),
        "maximum number of repetitions in an expression": (
            "imports.log_pattern.MOST_REPETITIONS",
            "",
        ),
    },
    "Limits of recordings": {
        "maximum size of a file": ("recordings.schema.MAX_SIZE", "GiB"),
        "maximum size of a line": ("recordings.schema.MAX_LINE", "MiB"),
        "maximum number of values in a line": ("recordings.schema.MAX_VALUES", ""),
        "maximum number of events": ("recordings.schema.MAX_EVENTS", ""),
        "maximum number of log entries and messages together": (
            "recordings.schema.MAX_PARTS",
            "",
        ),
        "maximum number of messages that an event sends": (
            "recordings.schema.MAX_SENT",
            "",
        ),
        "maximum number of branches": ("recordings.schema.MAX_BRANCHES", ""),
        "maximum number of servers": ("sim.settings.MAX_SERVERS", ""),
        "maximum length of the name of a server or a branch": (
            "system.text_rules.LONGEST_NAME",
            "characters",
        ),
        "maximum length of an explanation": ("recordings.schema.MAX_SENTENCE", "characters"),
        "maximum duration": ("recordings.schema.MAX_TIME_US", "days"),
        "highest term": ("recordings.schema.MAX_TERM", ""),
        "highest other number, such as the index of a log entry": (
            "recordings.schema.MAX_NUMBER",
            "",
        ),
    },
    "Limits of shared pages": {
        "maximum number of events in each branch": ("lessons.shared_run.MAX_SHARED_EVENTS", ""),
        "maximum number of other branches that readers can choose": (
            "lessons.run_choices.MAX_CHOICES",
            "",
        ),
        "maximum number of events that raftviz simulates for one choice": (
            "lessons.run_choices._MOST_ADDED",
            "",
        ),
        "maximum number of events in all choices together": (
            "lessons.shared_run.MAX_SHARED_EVENTS",
            "",
        ),
        "maximum number of different symbols; each command needs about fifteen": (
            "ui.share.page.MAX_SYMBOLS",
            "",
        ),
        "maximum number of events for which background traffic also shows the steps of its decisions": (
            "ui.share.sentence_tracks.MOST_DECISIONS",
            "",
        ),
        "maximum number of log entries from the time before the start": (
            "ui.share.log_tracks.EARLIER_ENTRIES",
            "",
        ),
        "maximum size of the session or recording in a page": ("files.page_file.MAX_RUNS", "MiB"),
        "longest animation": ("ui.share.model.LONGEST_MS", "seconds"),
    },
    "Limits of homework": {
        "maximum size of a student's file": ("lessons.homework.submission.MAX_SIZE", "MB"),
        "maximum number of files in a folder or a zip": (
            "lessons.homework.submission_files.MAX_FILES",
            "",
        ),
        "maximum size of a zip after unpacking": ("imports.log_archives.MAX_UNPACKED", "GB"),
        "how many times as large a zip can become when it is unpacked": (
            "imports.log_source.MAX_RATIO",
            "",
        ),
        "maximum number of attempts for one item": ("lessons.evidence_json.MAX_ATTEMPTS", ""),
        "maximum number of answers and actions in the replay of one item": (
            "lessons.evidence_replay.MAX_MOVES",
            "",
        ),
        "maximum number of events in the replay of one item": (
            "lessons.evidence_replay.MAX_EVENTS",
            "",
        ),
    },
    "Limits of checks": {
        "longest election timeout of a program, in seconds": (
            "conformance.dialect.observation.LONGEST_TIMEOUT_S",
            "",
        ),
        "maximum size of a line that a program prints": (
            "conformance.child_process.LONGEST_LINE",
            "MiB",
        ),
        "maximum size of a mapping file": ("scenario.text_file.MAX_SIZE", "MiB"),
    },
    "Limits of futures": {
        "maximum number of runs": ("futures.question.MAX_RUNS", ""),
        "longest duration of a future": ("futures.question.MAX_DURATION_US", "s"),
        "maximum number of events in one future": ("futures.question.MAX_EVENTS", ""),
        "highest seed": ("futures.question.MAX_SEED", ""),
    },
    "Limits of lessons": {
        "maximum size of a lesson file": ("lessons.parser.MAX_SIZE", "bytes"),
        "maximum length of a title": ("lessons.outline._LONGEST_TITLE", "characters"),
        "maximum number of steps": ("lessons.parser.MAX_STEPS", ""),
        "maximum number of parts of a step, such as paragraphs and questions": (
            "lessons.parser.MAX_BLOCKS",
            "",
        ),
        "maximum number of words in a step": ("lessons.checker.MOST_WORDS", ""),
        "maximum depth of nested lists; deeper items are shown as plain text": (
            "lessons.markdown._MAX_NESTING",
            "",
        ),
        "maximum number of pixels in all images": ("lessons.pictures.MAX_PIXELS", "million"),
        "maximum size of all images": ("lessons.pictures.MAX_BYTES", "MB"),
        "maximum number of elements and attributes in an SVG file": (
            "lessons.pictures._MAX_PARTS",
            "",
        ),
        "longest time in `within`": ("lessons.question_parser.MAX_WITHIN_US", "s"),
        "maximum number of events that raftviz simulates to answer a question": (
            "lessons.correct_answer.MAX_EVENTS",
            "",
        ),
        "maximum number of events during the actions of a lesson": (
            "session.session.MAX_EVENTS_OF_A_LESSON",
            "",
        ),
        "maximum number of lessons in a folder": ("lessons.catalog.MAX_FILES", ""),
        "maximum number of runs in `{futures}`": ("lessons.futures_tasks.MOST_RUNS", ""),
        "longest wait for the end of a slide": ("lessons.moments.LONGEST_US", "s"),
        "maximum size of a class plan": ("lessons.class_plan.MAX_SIZE", "bytes"),
        "maximum number of parts of a class plan": ("lessons.class_plan.MAX_SLIDES", ""),
        "maximum points for one item of an assignment": ("lessons.class_plan.MAX_POINTS", ""),
        "maximum number of answers of a question": (
            "lessons.question_parser.MOST_ANSWERS",
            "",
        ),
        "maximum length of the name of a student": ("system.text_rules.LONGEST_NAME", "characters"),
    },
}
"""The limits in each table of the guides, with the constant in the code and the unit of the value."""

NOT_FOR_USERS = {
    "recordings.reasons._MOST_KEPT",
    "scenario.cluster_grammar._LONGEST_LOG",
    "scenario.tokens.MOST_CLIENTS",
    "scenario.toml_text._MOST_TRIALS",
    "lessons.markdown._MAX_LEVEL",
    "lessons.checker.MAX_DELAY_US",
    "lessons.class_plan._LONGEST_LINE",
    "lessons.shared_run._MOST_ENTRIES",
    "lessons.class_report.MOST_MISTAKES",
    "lessons.final_test.numbers.MAX_NUMBER",
    "lessons.pictures._MAX_SCANS",
    "lessons.step_progress.MOST_HANDS",
}
"""Constants that do not limit what users can write in a file."""


def limit_value(constant: str, unit: str) -> str:
    """Return a limit in the code with its unit, such as ``4 MiB``."""
    module, _, name = constant.rpartition(".")
    value = getattr(importlib.import_module(f"raftviz.{module}"), name) // UNITS.get(unit, 1)
    return f"{value:,} {unit}".rstrip()
