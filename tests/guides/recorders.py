"""Run the recorders of the guide “Debug your own Raft” that are written in Go, Java and Rust.

``python -m tests.guides.recorders`` compiles each recorder, lets it write a recording, and opens the
recording. Languages whose compiler is missing are skipped.
"""

import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import click

from raftviz.files.trace_files import open_recording
from tests.guides.tables import GUIDES

HEADER = '{"schema":"raftviz-trace","version":1,"servers":["S0","S1"]}\n'

PROGRAMS = {
    "go": (
        "main.go",
        """package main

import ("encoding/json"; "fmt"; "os"; "sync"; "time")

CODE
func main() {
	file, _ := os.OpenFile("run.jsonl", os.O_APPEND|os.O_WRONLY, 0)
	recorder := Recorder{file: file, start: time.Now()}
	recorder.Record("S0", "wins", map[string]any{"role": "leader", "current_term": 1})
}
""",
        [["go", "run", "main.go"]],
    ),
    "java": (
        "Main.java",
        """CODE
class Main {
    public static void main(String[] arguments) throws Exception {
        var file = new java.io.PrintStream(new java.io.FileOutputStream("run.jsonl", true));
        new Recorder(file, System.nanoTime()).write("S0", "wins", "\\"role\\":\\"leader\\",\\"current_term\\":1");
    }
}
""",
        [["javac", "Main.java"], ["java", "Main"]],
    ),
    "rust": (
        "main.rs",
        """use std::io::Write;
CODE
fn main() {
    let file = std::fs::OpenOptions::new().append(true).open("run.jsonl").unwrap();
    let recorder = Recorder { file: std::sync::Mutex::new(file), start: std::time::Instant::now() };
    recorder.record("S0", "wins", r#""role":"leader","current_term":1"#);
}
""",
        [["rustc", "main.rs"], ["./main"]],
    ),
}
"""For each language: the file of the program, its source around the recorder, and how to run it."""


def main() -> None:
    """Run all recorders, and exit with 1 if a recording is wrong."""
    guide = (GUIDES / "debug-your-raft.md").read_text(encoding="utf-8")
    for language, (name, program, steps) in PROGRAMS.items():
        if shutil.which(steps[0][0]) is None:
            click.echo(f"{language}: skipped, because {steps[0][0]} is not installed")
            continue
        code = re.findall(rf"^```{language}\n(.*?)^```$", guide, re.MULTILINE | re.DOTALL)
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, name).write_text(
                program.replace("CODE", "\n".join(code)), encoding="utf-8"
            )
            recording = Path(folder, "run.jsonl")
            recording.write_text(HEADER, encoding="utf-8")
            for step in steps:
                subprocess.run(step, cwd=folder, check=True)
            session = open_recording(str(recording))
            if len(session.history.root) != 1:
                sys.exit(f"{language}: the recording has no event")
            click.echo(f"{language}: the recording can be opened")


if __name__ == "__main__":
    main()
