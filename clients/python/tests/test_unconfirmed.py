import random

from aion.unconfirmed import IN_FLIGHT, LONGEST_PAUSE, WIDEN_AFTER, UnconfirmedMessages


def send_all(unconfirmed: UnconfirmedMessages[int], sequence: int) -> int:
    while entry := unconfirmed.next():
        unconfirmed.paused()
        sequence += 1
        unconfirmed.sent(entry, sequence)
    return sequence


def test_at_most_32_are_in_flight() -> None:
    unconfirmed: UnconfirmedMessages[int] = UnconfirmedMessages()
    for number in range(IN_FLIGHT):
        unconfirmed.add(number)
    assert not unconfirmed.has_room and send_all(unconfirmed, 0) == IN_FLIGHT
    assert unconfirmed.answered(10, True, True) == list(range(10)) and unconfirmed.has_room


def test_after_a_nack_it_waits_for_all_answers_and_sends_one_at_a_time() -> None:
    unconfirmed: UnconfirmedMessages[int] = UnconfirmedMessages()
    for number in range(4):
        unconfirmed.add(number)
    send_all(unconfirmed, 0)
    unconfirmed.answered(2, False, False)
    assert unconfirmed.next() is None and not unconfirmed.full_speed
    unconfirmed.answered(3, True, True)
    assert unconfirmed.next() is None
    assert unconfirmed.answered(4, False, False) == []
    again = unconfirmed.next()
    assert again is not None and again.what == 1 and unconfirmed.pause == 0.05
    unconfirmed.paused()
    unconfirmed.sent(again, 5)
    assert unconfirmed.next() is None
    for pause in (0.5, 5.0, LONGEST_PAUSE):
        unconfirmed.answered(again.sequence, False, False)
        assert unconfirmed.next() is again and unconfirmed.pause == pause
        unconfirmed.paused()
        unconfirmed.sent(again, again.sequence + 1)
    assert unconfirmed.answered(again.sequence, False, True) == [1]
    following = unconfirmed.next()
    assert following is not None and following.what == 3 and unconfirmed.pause == 0


def test_after_a_hundred_confirms_it_is_fast_again() -> None:
    unconfirmed: UnconfirmedMessages[int] = UnconfirmedMessages()
    unconfirmed.add(0)
    send_all(unconfirmed, 0)
    unconfirmed.answered(1, False, False)
    for sequence in range(2, 2 + WIDEN_AFTER):
        assert not unconfirmed.full_speed
        if not len(unconfirmed):
            unconfirmed.add(sequence)
        send_all(unconfirmed, sequence - 1)
        unconfirmed.answered(sequence, False, True)
    assert unconfirmed.full_speed


def test_what_no_queue_takes_waits_like_a_nack() -> None:
    unconfirmed: UnconfirmedMessages[int] = UnconfirmedMessages()
    entry = unconfirmed.add(1)
    send_all(unconfirmed, 0)
    unconfirmed.returned(entry)
    assert unconfirmed.answered(1, False, True) == [] and unconfirmed.next() is entry and unconfirmed.pause == 0.05


def test_whatever_is_answered_nothing_is_lost_and_a_queue_gets_each_first_in_order() -> None:
    """A queue that is full now and then: what it has taken, without copies, is in order; all of it is confirmed once."""
    seed = random.randrange(2**32)
    print(f"seed {seed}")
    chance = random.Random(seed)
    for _ in range(200):
        unconfirmed: UnconfirmedMessages[int] = UnconfirmedMessages(chance.choice((1, 3, 32)))
        taken: list[int] = []
        confirmed: list[int] = []
        added = sequence = 0
        on_the_way: list[tuple[int, bool]] = []
        full = lossy = False
        while len(confirmed) < 60:
            if not full and not lossy and chance.random() < 0.05:
                lossy = True
                unconfirmed.lost()
                sequence, on_the_way = 0, []
            lossy = False
            while added < 60 and unconfirmed.has_room:
                unconfirmed.add(added)
                added += 1
            while entry := unconfirmed.next():
                unconfirmed.paused()
                sequence += 1
                unconfirmed.sent(entry, sequence)
                if not full:
                    taken.append(entry.what)
                on_the_way.append((sequence, not full))
            answers = chance.randrange(1, 4)
            for number, ok in on_the_way[:answers]:
                confirmed += unconfirmed.answered(number, False, ok)
            del on_the_way[:answers]
            # A full queue has room again only when nothing is on its way that it might take out of order.
            full = chance.random() < 0.3 if not on_the_way else full
        assert sorted(confirmed) == list(range(60))
        assert list(dict.fromkeys(taken)) == list(range(60)), f"seed {seed}"
