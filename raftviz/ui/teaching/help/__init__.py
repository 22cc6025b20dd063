"""The welcome page, the tour, the legend and the glossary."""
