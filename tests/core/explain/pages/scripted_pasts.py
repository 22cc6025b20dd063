"""The past at the end of a short scenario, whose lines are separated by semicolons."""

import re

import attrs

from raftviz.core.explain.causes.causality_index import causality_indexes
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session


def past_of(script):
    session = Session.of_scenario(parse_scenario("raft 1\n" + script.replace("; ", "\n") + "\n"))
    session.seek_event(len(session.branch))
    ran_us = 1000 * sum(map(int, re.findall(r"run (\d+)ms", script)))
    moment = attrs.evolve(session.moment, time_us=max(ran_us, session.moment.time_us))
    return RunPast(causality_indexes(moment.history).of(moment.branch), moment)


def last_action(past, word):
    actions = past.moment.branch.act_numbers(0, past.moment.count)
    return next(number for number in actions if past.record(number).event.act.word == word)
