"""A lesson whose cluster grows."""

import pytest
from click.testing import CliRunner

from raftviz.cli.commands import main

LESSON = """---
title: Grow
servers: 3
seed: 2
start: |
  timeout S1
  run 100ms
---

# Grow {#grow}

The cluster has three servers.

```{until} Add a server.
voters == 4 and logs_agree
```

```{hint}
Click *Add a server*.
```

```{solution}
run 100ms
new-server
members S1 S2 S3 S4
until S4.is_voter and logs_agree within 1s
```

# Crash {#crash}

S4 is a member now.

```{until} Crash S4.
crashed(S4)
```

```{hint}
Click S4.
```

```{solution}
crash S4
```
"""


@pytest.mark.slow
def test_a_later_step_can_name_the_server_that_a_task_has_added(tmp_path) -> None:
    (path := tmp_path / "grow.md").write_text(LESSON, encoding="utf-8")
    result = CliRunner().invoke(main, ["lessons", "check", str(path)])
    assert result.exit_code == 0, result.output
