"""The words of a foreign program: ``learning.py`` finds them out, and ``translator.py`` uses them."""
