"""The app's window. It shows the open session and turns clicks and keys into actions on it.

``base`` holds that session and signals when it changes. ``shell``, the main window, then updates the ``stage``
(the picture of the cluster) and the ``panels`` around it. ``stories`` plays a short run in place of the open one.

The other features are ``home`` (the home page), ``help`` (guides, legend, and glossary), ``teaching`` (lessons,
slides, and homework), and ``tools`` (experiments, futures, and real clusters). None of them imports ``shell``,
which connects their signals. ``lesson_check`` drives a hidden window to test a lesson.

Start with ``startup``, which opens the window, and then read ``shell``.
"""
