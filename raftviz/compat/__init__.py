"""Everything that exists only to open the files of earlier releases. Only loaders import it.

These files store a name, a number or a seed instead of their content. So the results of this package must
never change. An *edition* is the set of lessons or questions that one release had.

- ``archived_lessons`` reads the editions of lessons from ``assets/progress``. An assignment without a copy
  of its lesson gets the first edition. If progress lacks the text of a half-done lesson, the archives
  supply it, or else the step begins again. They also tell which step had a number that no longer exists.
- ``plans`` chooses the edition for a slide whose step or stops the installed lesson lacks.
- ``old_tests`` and ``rounds`` repeat the questions of ``test:personal``, ``test:personal-2`` and
  ``test:practice``, of final tests up to number 29999, and of exams with a seed.
- ``guessed_versions`` matches handed-in homework to an assignment's comments ``# former version: …``.
- ``progress_tables`` and ``answers`` convert progress, and ``layouts`` reads which panels were open.

Early recordings are read by ``core/recordings/early_versions.py``. The former names of panels are in
``core/reference/panel_titles.py``.
"""
