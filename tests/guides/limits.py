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
        "maximum size of a file": ("system.text_file.MAX_SIZE", "MiB"),
        "maximum length of a command": ("core.scenario.tokens.MAX_COMMAND", "characters"),
        "maximum length of a condition": (
            "system.condition_syntax.MAX_CONDITION",
            "characters",
        ),
        "maximum number of servers": ("core.sim.settings.MAX_SERVERS", ""),
        "maximum number of sites": ("core.sim.links.sites.MOST_SITES", ""),
        "maximum length of a site's name": ("core.sim.links.sites.LONGEST_SITE_NAME", "characters"),
        "longest round trip between two sites": ("core.sim.links.sites.LONGEST_ROUND_TRIP_US", "s"),
        "highest load, in writes per second": ("core.sim.links.network.MOST_LOAD", ""),
        "longest deadline": ("core.sim.links.network.LONGEST_DEADLINE_US", "s"),
        "maximum number of values in a table of outcomes": (
            "tools.futures.variation.MAX_VALUES",
            "",
        ),
        "maximum number of events in all branches": ("core.scenario.runner.MAX_EVENTS", ""),
        "cluster size above which that event limit is halved": (
            "core.scenario.runner.LARGE_CLUSTER",
            "",
        ),
        "maximum number of events in a saved run": ("core.scenario.runner.MAX_SAVED_EVENTS", ""),
        "longest duration, such as in `run 200ms`": (
            "core.scenario.tokens.MAX_DURATION_US",
            "hours",
        ),
        "shortest time in `election-timeout` and `heartbeat`": (
            "core.sim.server_settings.SHORTEST_TIMER_US",
            "ms",
        ),
        "highest client number, such as 9 for C9": (
            "core.scenario.tokens.MOST_CLIENTS",
            "",
        ),
    },
    "Limits of log files": {
        "maximum number of files, including those in folders and archives": (
            "extras.report.reading.source_search.MAX_FILES",
            "",
        ),
        "maximum size of all files": ("system.packed_files.MAX_BYTES", "GB"),
        "maximum amount of data from a pipe": ("system.input_copy.MAX_COPY", "GB"),
        "maximum size of all archives after unpacking": ("system.archives.MAX_UNPACKED", "GB"),
        "maximum size of one line (longer lines are skipped)": (
            "extras.report.reading.log_blocks.LONGEST_LINE",
            "MB",
        ),
        "maximum number of lines about Raft that the app shows as events": (
            "extras.report.log_files.MAX_SHOWN",
            "",
        ),
    },
    "Limits of recordings": {
        "maximum size of a file": ("core.recordings.schema.MAX_SIZE", "GiB"),
        "maximum number of events": ("core.recordings.schema.MAX_EVENTS", ""),
        "maximum number of servers": ("core.sim.settings.MAX_SERVERS", ""),
    },
    "Limits of shared pages": {
        "maximum number of events in each branch": (
            "teaching.lessons.sharing.shared_run.MAX_SHARED_EVENTS",
            "",
        ),
        "maximum number of other branches that readers can choose": (
            "teaching.lessons.sharing.run_choices.MAX_CHOICES",
            "",
        ),
        "longest animation": ("ui.teaching.export.model.LONGEST_MS", "seconds"),
    },
    "Limits of homework": {
        "maximum size of a student's file": ("teaching.homework.submission.MAX_SIZE", "MB"),
        "maximum size of a zip after unpacking": ("system.archives.MAX_UNPACKED", "GB"),
    },
    "Limits of checks": {
        "longest election timeout your program can use, in seconds": (
            "extras.check.dialect.observation.LONGEST_TIMEOUT_S",
            "",
        ),
    },
    "Limits of lessons": {
        "maximum size of a lesson file": ("teaching.lessons.parsing.parser.MAX_SIZE", "bytes"),
        "maximum number of steps": ("teaching.lessons.parsing.parser.MAX_STEPS", ""),
        "maximum number of leaders in a chain": (
            "teaching.lessons.parsing.chain_parser.MOST_LEADERS",
            "",
        ),
        "maximum number of characters in a server's label": (
            "teaching.lessons.parsing.label_parser.LONGEST_LABEL",
            "",
        ),
        "maximum number of prepared slider positions": (
            "teaching.lessons.parsing.slider_parser.MOST_PREPARED",
            "",
        ),
        "maximum number of sentences in an idea": (
            "teaching.lessons.parsing.idea_parser.MOST_SCENES",
            "",
        ),
        "maximum number of events per sentence of an idea": (
            "teaching.lessons.running.wrong_ideas._MOST_EVENTS",
            "",
        ),
        "maximum number of words in a step": ("teaching.lessons.authoring.checker.MOST_WORDS", ""),
        "maximum number of pixels in all images": (
            "teaching.lessons.parsing.pictures.MAX_PIXELS",
            "million",
        ),
        "maximum size of all images": ("teaching.lessons.parsing.pictures.MAX_BYTES", "MB"),
        "longest time in `within`": ("teaching.lessons.parsing.question_parser.MAX_WITHIN_US", "s"),
        "longest wait for the end of a slide": ("teaching.slides.slide_runs.LONGEST_US", "s"),
        "maximum number of slides in a class plan": (
            "teaching.slides.class_plan.MAX_SLIDES",
            "",
        ),
        "maximum size of a slide's PDF or picture": (
            "teaching.slides.slide_pictures.MAX_BYTES",
            "MB",
        ),
        "maximum number of questions in a test": (
            "teaching.lessons.model.final_test_numbers.MOST_QUESTIONS",
            "",
        ),
        "maximum number of answers to a question": (
            "teaching.lessons.parsing.question_parser.MOST_ANSWERS",
            "",
        ),
        "maximum number of rules in `{fix}`": (
            "teaching.lessons.parsing.fix_parser.MOST_RULES",
            "",
        ),
    },
}
"""The limits in each table of the guides, with the constant in the code and the unit of the value."""

NOT_FOR_USERS = {
    "teaching.lessons.running.taught_lines._MOST_LINES",
    "core.recordings.reasons._MOST_KEPT",
    "core.recordings.schema.MAX_BRANCHES",
    "core.recordings.schema.MAX_LINE",
    "core.recordings.schema.MAX_NUMBER",
    "core.recordings.schema.MAX_PARTS",
    "core.recordings.schema.MAX_SENT",
    "core.recordings.schema.MAX_SENTENCE",
    "core.recordings.schema.MAX_TERM",
    "core.recordings.schema.MAX_TIME_US",
    "core.recordings.schema.MAX_VALUES",
    "core.scenario.cluster_grammar._LONGEST_LOG",
    "core.scenario.cluster_grammar._MAX_TERM",
    "core.scenario.runner.MAX_MESSAGES",
    "core.scenario.statement_grammar.MAX_BRANCHES",
    "core.scenario.tokens.MAX_INSTANT_US",
    "core.scenario.tokens.MAX_LINE",
    "core.scenario.tokens.MIN_REQUEST_INTERVAL_US",
    "core.session.undo.LONGEST_NOTE",
    "core.sim.server_settings.LONGEST_SETTING_US",
    "files.page_file.MAX_RUNS",
    "system.condition_syntax._MAX_NODES",
    "system.text_rules.LONGEST_NAME",
    "teaching.homework.submission_files.MAX_FILES",
    "teaching.lessons.authoring.checker.MAX_DELAY_US",
    "teaching.lessons.library.catalog.MAX_FILES",
    "teaching.lessons.model.final_test_numbers.MAX_NUMBER",
    "teaching.homework.quiz_pool._LARGEST_POOL",
    "teaching.lessons.parsing.futures_tasks.MOST_RUNS",
    "teaching.lessons.markup.markdown._MAX_LEVEL",
    "teaching.lessons.markup.markdown._MAX_NESTING",
    "teaching.lessons.parsing.outline.LONGEST_TITLE",
    "teaching.slides.class_plan.LONGEST_SLIDE_TITLE",
    "teaching.lessons.parsing.parser.MAX_BLOCKS",
    "teaching.lessons.parsing.pictures._MAX_PARTS",
    "teaching.lessons.parsing.pictures._MAX_SCANS",
    "teaching.lessons.model.pointing.MOST_TARGETS",
    "teaching.lessons.progress.class_report.MOST_MISTAKES",
    "teaching.lessons.progress.evidence_json.MAX_ATTEMPTS",
    "teaching.lessons.progress.evidence_replay.MAX_EVENTS",
    "teaching.lessons.progress.evidence_replay.MAX_CHANGES",
    "teaching.lessons.progress.resuming.MAX_WAY_EVENTS",
    "teaching.lessons.running.attempts._MOST_LINES",
    "teaching.lessons.running.case_words._MOST_REASONS",
    "teaching.lessons.running.correct_answer.MAX_EVENTS",
    "teaching.lessons.running.misjudged_election._MOST_TIMEOUTS",
    "teaching.lessons.running.move_search.MOST_EVENTS",
    "teaching.lessons.running.look_ahead._MOST_PLANS",
    "teaching.lessons.running.step_progress.MOST_HANDS",
    "teaching.lessons.running.trials.MAX_EVENTS",
    "teaching.lessons.running.trials._MOST_TIMEOUTS",
    "teaching.lessons.running.trials._SHORTEST_US",
    "teaching.lessons.sharing.part_pictures._MOST_MILESTONES",
    "teaching.lessons.sharing.run_choices._MOST_ADDED",
    "teaching.lessons.sharing.shared_run._MOST_ENTRIES",
    "teaching.slides.class_plan.MAX_POINTS",
    "teaching.slides.class_plan.MAX_SIZE",
    "teaching.slides.class_plan._LONGEST_LINE",
    "teaching.slides.slide_run_decisions._MOST_SUGGESTIONS",
    "teaching.slides.slide_pictures.MAX_PIXELS",
    "teaching.slides.slide_text._LONGEST_CAPTION",
    "teaching.slides.slide_text._LONGEST_IN_COLUMN",
    "teaching.slides.stop_pace._MOST_HASTE",
    "teaching.slides.what_if.fresh_cluster._MOST_EVENTS",
    "teaching.slides.what_if.outcome._MOST_SEATS",
    "teaching.slides.what_if.recovery._MOST_ROUNDS",
    "teaching.slides.what_if.sent_messages._MOST_EVENTS",
}
"""Constants that do not limit what users write in a file, or that are too high to matter."""


def limit_value(constant: str, unit: str) -> str:
    """Return a limit in the code with its unit, such as ``4 MiB``."""
    module, _, name = constant.rpartition(".")
    value = getattr(importlib.import_module(f"raftviz.{module}"), name) // UNITS.get(unit, 1)
    if value == 1 and unit in ("hours", "days"):
        unit = unit.removesuffix("s")
    return f"{value:,} {unit}".rstrip()
