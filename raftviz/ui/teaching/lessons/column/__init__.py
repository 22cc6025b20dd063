"""The column beside the stage, with the text of a step and the buttons below it."""
