"""Start raftviz with ``python3 -m raftviz``.

Old Python versions must be able to parse this file and the modules that it imports first. Otherwise
their users would see a syntax error instead of a message that names the required version.
"""

import sys

if sys.version_info < (3, 11):
    from raftviz.system.platforms.old_python import advice

    sys.stderr.write(
        "raftviz needs Python 3.11 or later, but this is Python %d.%d.\n" % sys.version_info[:2]
    )
    sys.stderr.write(advice() + "\n")
    sys.exit(2)

if __name__ == "__main__" and not sys.flags.safe_path:
    # Python first looks for modules in the current folder. Look there last. Otherwise, a file such as
    # ``base64.py`` beside a lesson would replace a module of the standard library.
    sys.path.append(sys.path.pop(0))

from raftviz.cli.entry_point import main

if __name__ == "__main__":
    main()
