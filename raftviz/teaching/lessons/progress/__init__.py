"""Store what students have done, and the evidence from which homework is graded."""
