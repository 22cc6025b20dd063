"""The guides, the legend and the glossary."""
