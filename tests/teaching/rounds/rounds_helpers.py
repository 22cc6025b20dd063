"""Helpers and samples that `test_rounds.py` shares with other tests."""

from raftviz.teaching.rounds import recipes

RECIPES = [recipe for of_topic in recipes.RECIPES.values() for recipe in of_topic]
