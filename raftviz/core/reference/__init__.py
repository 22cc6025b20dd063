"""Texts for reference: the glossary, the rule book and the descriptions of bugs."""
