"""An assignment with an exercise, from before and after attacks were graded."""

OLD = "---\ntitle: Votes\nid: votes\n---\n\n- 2 points: [Majority](exercise:quorum)\n"
NEW = OLD.replace("id: votes\n", "id: votes\nattacks: on\n")
