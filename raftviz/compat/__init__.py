"""Everything that exists only to open the files of earlier releases. Only loaders import it.

These files store a name, a number or a seed instead of their content, so what this package returns for them must
never change. An *edition* is the set of lessons or questions that one release had.

- ``archived_lessons`` reads the editions of lessons from ``compat/archive``. New files contain their lessons, so
  no more archives are needed.
- ``plans`` finds the archived lesson for a slide or a homework item that only has a link.
- ``old_tests`` and ``rounds`` repeat the questions of ``test:personal``, ``test:personal-2`` and
  ``test:practice``, and of final tests up to number 29999.
- ``guessed_versions`` matches handed-in homework to an assignment's comments ``# former version: …``.
- ``progress_tables``, ``answers`` and ``code_files`` convert progress, and ``layouts`` reads which panels were open.
- ``moved_files`` finds the built-in lessons and classes whose old paths are in a user's settings.
- ``former_keys`` takes the keys that no longer work out of a lesson's text.
- ``scenario_notes`` tells captions from private notes in the first version of scenarios.
- ``early_recordings`` reads reasons without ids, and the bytes of damaged disks.

Two tables grow by one row whenever you reword something that lessons can quote: ``former_words`` for labels and
buttons, which ``quotes`` applies to a pointer, and ``panels`` for the titles of panels.
"""

from pathlib import Path

ARCHIVE = Path(__file__).with_name("archive")
"""The folder with the lessons and tables of earlier releases. Its files never change."""
