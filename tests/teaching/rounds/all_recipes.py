"""The recipes of all topics in one list."""

from raftviz.teaching.rounds import recipes

RECIPES = [recipe for of_topic in recipes.RECIPES.values() for recipe in of_topic]
