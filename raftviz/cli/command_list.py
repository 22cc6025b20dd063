"""The commands of the terminal: where each one is, and its summary.

A command's help is this summary, followed by the docstring of its function.
"""

from raftviz import extras_loader

SECTIONS: dict[str, dict[str, tuple[str, str]]] = {
    "For learning Raft": {
        "open": ("raftviz.cli.open_files:open_command", "Open a file or a new cluster in the app."),
        "run": ("raftviz.cli.runs:run", "Run a scenario in the terminal and print the result."),
        "analyze": ("raftviz.cli.analyze:analyze", "Find out what can happen with a given set of Raft logs."),
        "variants": ("raftviz.cli.variants:variants", "List the bugs you can turn on, or describe one."),
        "verdict": ("raftviz.cli.verdict:verdict", "Find out if Raft is still safe when you change its rules."),
        "actions": ("raftviz.cli.scenario_language:actions", "Print a reference for the scenario language."),
        "desktop": ("raftviz.cli.desktop_entry:desktop", "Add raftviz to the Linux application menu, or remove it."),
    },
    "For teaching": {
        "lessons": ("raftviz.cli.lessons:lessons", "Work with lessons, exams, and homework."),
        "export": ("raftviz.cli.pictures:export", "Save a run as a web page, animation, or picture."),
        "screenshot": ("raftviz.cli.pictures:screenshot", "Save a screenshot of the app as a .png file."),
    },
    "For experiments": {
        "search": ("raftviz.cli.search:search_command", "Look for a short run that violates a Raft property."),
        "futures": ("raftviz.cli.futures:futures_command", "Continue a run many times and count the different outcomes."),
        "experiment": ("raftviz.cli.experiment:experiment", "Simulate many runs and summarize the results."),
        "trace": ("raftviz.cli.trace:trace", "Save a run's events for other programs to read."),
    },
    "For your own Raft code and logs": {
        "lab": ("raftviz.cli.lab:lab", "Write Raft's rules in Python and test your code."),
        **extras_loader.TERMINAL_COMMANDS,
    },
    "For running a real cluster": {
        "live": ("raftviz.cli.live:live", "Run a real cluster on this computer."),
        "put": ("raftviz.cli.live:put", "Set KEY to VALUE in a real cluster."),
        "get": ("raftviz.cli.live:get", "Print the value of KEY in a real cluster."),
        "delete": ("raftviz.cli.live:delete", "Delete KEY and its value from a real cluster."),
        "status": ("raftviz.cli.live:status", "Show the state of each server in a real cluster."),
        "members": ("raftviz.cli.live:members", "Show or change a real cluster's voting members."),
        "replace": ("raftviz.cli.live:replace", "Replace a server whose data is missing or damaged."),
    },
    "For working on raftviz": {
        "campaign": ("raftviz.cli.campaign:campaign", "Test Raft by running it many times with random faults."),
        "bench": ("raftviz.cli.bench:bench", "Measure how fast raftviz runs on this computer."),
    },
}  # fmt: skip
"""The commands under each heading of ``raftviz --help``."""

COMMANDS = {name: row for commands in SECTIONS.values() for name, row in commands.items()}
