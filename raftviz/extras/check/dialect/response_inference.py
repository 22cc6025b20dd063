"""Conclude the layouts of a program's responses from an observed run."""

from collections.abc import Sequence

import attrs

from raftviz.extras.check.dialect.dialect import Meaning, MessageFormat, MessagePart
from raftviz.extras.check.dialect.draft import ABOUT_ENTRIES, IDS, Draft, ids_of
from raftviz.extras.check.dialect.fitting import Fitting, Sample
from raftviz.extras.check.dialect.json_values import leaves, value_at
from raftviz.extras.check.dialect.observation import ObservedExchange
from raftviz.extras.check.dialect.reading import read_message
from raftviz.extras.check.dialect.translator import request_values
from raftviz.extras.check.program import Envelope, ProgramError, Trouble
from raftviz.raft.messages import AppendEntriesRequest, AppendEntriesResponse

_CONFIRMATIONS = (*ABOUT_ENTRIES, Meaning.LOG_LENGTH, Meaning.ECHO)


def learn_vote_response(draft: Draft) -> None:
    """Learn the vote response. The voters of the elections had no reason to refuse."""
    seen = draft.seen
    granted = _answered([exchange for votes in seen.elections for exchange in votes])
    if not granted:
        sentence = f"The program isn't finished: it doesn't respond to {seen.vote.type}."
        raise ProgramError(Trouble.UNFINISHED, sentence)
    refused = [
        exchange
        for exchange in _answered(seen.stale_votes)
        if exchange[1].type == granted[-1][1].type
    ]
    samples = [
        _sample(draft, exchange, seen.term_of(exchange[0]), success=True) for exchange in granted
    ]
    samples += [_sample(draft, exchange, draft.term, success=False) for exchange in refused]
    layout = _response_layout(draft, MessagePart.VOTE_RESPONSE, granted[-1][1])
    fitting = draft.fitting(MessagePart.VOTE_RESPONSE, layout.type, samples)
    fitting.assign(Meaning.TERM, Meaning.SUCCESS, *IDS)
    fitting.explain(Meaning.ECHO, Meaning.TERM, *IDS)
    fields = fitting.finish(Meaning.CONSTANT, Meaning.CONSTANT)
    _finish_response(
        draft, MessagePart.VOTE_RESPONSE, attrs.evolve(layout, fields=fields), granted, refused
    )
    # Without a leader, these voters may have refused. With the wrong meaning, each finding is false.
    stated = draft.stated[MessagePart.VOTE_RESPONSE].fields
    for path, field in fields.items():
        if field.yes is False and not seen.heartbeat_type and "yes" not in stated.get(path, ()):
            draft.problems.append(
                f"The program doesn't elect a leader, so raftviz can't tell which value of {path} grants a "
                'vote. Set "yes" and "no" for this field in a mapping file.'
            )


def learn_append_response(draft: Draft) -> None:
    """Learn the AppendEntries response. A follower must accept a request that begins at the start of the log."""
    seen = draft.seen
    matches = draft.layouts[MessagePart.APPEND_REQUEST].matches
    led = [
        exchange
        for exchange in _answered([*seen.leaderships[-1], *seen.repeats])
        if matches(exchange[0])
    ]
    earlier = [exchange for exchange in _answered(seen.leaderships[0]) if matches(exchange[0])]
    if not (led := led or earlier):
        return
    # Another response to a stale request, such as an error, counts as no response.
    types = {response.type for _, response in led}
    refused = _answered([*seen.stale_appends, *seen.gaps])
    refused = [
        exchange for exchange in refused if matches(exchange[0]) and exchange[1].type in types
    ]
    first = [exchange for exchange in led if _read(draft, exchange[0]).prev_log_index <= 0] or led
    first = [exchange for exchange in first if _read(draft, exchange[0]).entries] or first
    samples = [
        _sample(draft, exchange, _read(draft, exchange[0]).term, success=True) for exchange in first
    ]
    samples += [_sample(draft, exchange, draft.term, success=False) for exchange in refused]
    samples += [
        _sample(draft, exchange, _read(draft, exchange[0]).term) for exchange in (*earlier, *led)
    ]
    layout = _response_layout(draft, MessagePart.APPEND_RESPONSE, first[-1][1])
    layout = _with_other_types(draft, layout, [*led, *_answered(seen.gaps)])
    fitting = draft.fitting(MessagePart.APPEND_RESPONSE, layout.type, samples)
    fitting.assign(Meaning.TERM, Meaning.SUCCESS, *IDS)
    fitting.explain(Meaning.ECHO, Meaning.TERM, *IDS)
    fields = fitting.finish(Meaning.HINT, Meaning.HINT)
    if _finish_response(
        draft, MessagePart.APPEND_RESPONSE, attrs.evolve(layout, fields=fields), first, refused
    ):
        _learn_confirmations(draft, led)


def _with_other_types(
    draft: Draft, layout: MessageFormat, pairs: Sequence[tuple[Envelope, Envelope]]
) -> MessageFormat:
    """Only the response to a heartbeat that has its own type can have a second type."""
    requests = draft.layouts[MessagePart.APPEND_REQUEST]
    for request, response in pairs:
        if requests.matches(request) and not layout.matches(response):
            if request.type != requests.heartbeat_type or layout.heartbeat_type:
                draft.problems.append(
                    f"The program responds to {request.type} with both {layout.type} and {response.type}, but "
                    "raftviz can only handle one response type."
                )
                break
            layout = attrs.evolve(layout, heartbeat_type=response.type)
    return layout


def _learn_confirmations(draft: Draft, led: Sequence[tuple[Envelope, Envelope]]) -> None:
    """Explain the other fields of the responses that accept a request."""
    lengths: dict[int, int] = {}
    samples = []
    for request, response in led:
        read = read_message(draft.dialect, response)
        if isinstance(read, AppendEntriesResponse) and read.success:
            message = _read(draft, request)
            length = max(lengths.get(response.sender, 0), message.last_new_index)
            lengths[response.sender] = length
            truth = request_values(message) | {Meaning.LOG_LENGTH: length}
            values = leaves(request.body, draft.entries_path)
            samples.append(Sample(leaves(response.body), truth, values))
    draft.last_index = lengths.get(1, 0)
    layout = draft.layouts[MessagePart.APPEND_RESPONSE]
    fitting = Fitting(samples, draft.program.address)
    stated = draft.stated[MessagePart.APPEND_RESPONSE].fields
    fitting.fields = {
        at: field
        for at, field in layout.fields.items()
        if field.means is not Meaning.HINT or at in stated
    }
    fitting.state(
        {
            at: stated_field
            for at, stated_field in stated.items()
            if stated_field["means"] in _CONFIRMATIONS
        }
    )
    fitting.explain(*_CONFIRMATIONS, least=0.75)
    fitting.explain(Meaning.COUNTER)
    fields = {**layout.fields, **fitting.finish(Meaning.HINT, Meaning.UNKNOWN)}
    draft.layouts[MessagePart.APPEND_RESPONSE] = attrs.evolve(layout, fields=fields)


def _read(draft: Draft, request: Envelope) -> AppendEntriesRequest:
    message = read_message(draft.dialect, request)
    assert isinstance(message, AppendEntriesRequest)
    return message


def _sample(
    draft: Draft, pair: tuple[Envelope, Envelope], term: int, *, success: bool | None = None
) -> Sample:
    request, response = pair
    truth = ids_of(response) | {Meaning.TERM: term}
    if success is not None:
        truth[Meaning.SUCCESS] = success
    return Sample(leaves(response.body), truth, leaves(request.body, draft.entries_path))


def _response_layout(draft: Draft, part: MessagePart, response: Envelope) -> MessageFormat:
    stated = draft.stated[part]
    layout = MessageFormat(
        stated.type or response.type,
        when=stated.when,
        heartbeat_type=stated.heartbeat_type,
        has_reply_id=response.reply_to is not None,
    )
    if not layout.matches(response):
        draft.problems.append(
            f"The program responds with {response.type}, which doesn't match {part} in the mapping."
        )
    return layout


def _finish_response(
    draft: Draft,
    part: MessagePart,
    layout: MessageFormat,
    positive: Sequence[tuple[Envelope, Envelope]],
    negative: Sequence[tuple[Envelope, Envelope]],
) -> bool:
    """Choose the samples, and return whether the response is understood."""
    draft.layouts[part] = layout
    path = layout.path_of(Meaning.SUCCESS)
    if path is None:
        draft.require(layout, f"the {layout.type} message", [Meaning.SUCCESS])
        return False
    yes = layout.fields[path].yes
    bodies = [response.body for _, response in (*reversed(positive), *negative)]
    sample = next((body for body in bodies if value_at(body, path) == yes), bodies[0])
    refusals = (envelope.body for _, envelope in negative if value_at(envelope.body, path) != yes)
    draft.layouts[part] = attrs.evolve(layout, sample=sample, refusal=next(refusals, None))
    return True


def _answered(exchanges: Sequence[ObservedExchange]) -> list[tuple[Envelope, Envelope]]:
    return [
        (exchange.request, exchange.response)
        for exchange in exchanges
        if exchange.response is not None
    ]
