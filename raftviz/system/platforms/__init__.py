"""The code that differs between Linux, Windows and macOS.

These modules import only the standard library, because ``raftviz.bootstrap`` uses them before the
dependencies are installed. The exception is psutil, which each function imports when it needs it. This also
keeps psutil out of the start of the window.
"""

import sys

IS_WINDOWS = sys.platform == "win32"
IS_MACOS = sys.platform == "darwin"
IS_LINUX = sys.platform.startswith("linux")
