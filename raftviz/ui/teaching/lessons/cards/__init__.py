"""The cards between the paragraphs of a step, such as tasks, results and proofs."""
