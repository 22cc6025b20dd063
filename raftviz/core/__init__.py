"""A simulated run and what it means. Nothing here needs a tool, a lesson, or a window.

``sim`` simulates a cluster and stores each event in a history, while ``properties`` checks the events for
violations. ``scenario`` drives the simulator from a ``.raft`` script, and ``recordings`` saves and loads the
events themselves. ``changes`` works out what each event changed, and ``compare`` finds how two branches differ.

``session`` holds the open run and the moment the user is looking at. For that moment, ``explain`` says what
happened and why, and ``offers`` lists what the user can do next.

``reason_words`` has the sentences for a server's decisions, and ``reference`` has the glossary and the rule
book. ``analysis`` needs only a set of logs to answer questions like "Who can win?". Start with ``sim``.
"""
