"""Reads and writes business objects of an OData service, V2 or V4, such as those of SAP S/4HANA."""

import itertools
import zoneinfo

import aion
import reader
import writer
from readymade import template
from readymade.retry import TryLater
from readymade.service import Service
from readymade.settings import load
from session import Session
from settings import ODataSettings

MAX_ENTITIES = 10_000  # the most entities in one result; more would hardly fit into a kanban


def deliver(session: Session, settings: ODataSettings, work: aion.Work) -> None:
    """Performs the read or write, and forwards the kanban with the resulting entities."""
    try:
        if "write" in settings:
            entities = writer.write(session, settings["write"], work)
        else:
            entities = list(itertools.islice(reader.read(session, settings, work), MAX_ENTITIES + 1))
    except TryLater:
        session.forget_schema()  # reload it for the retry, in case the service has been fixed
        raise
    try:
        if len(entities) > MAX_ENTITIES:
            raise aion.Refused(f"there are more than {MAX_ENTITIES}")
        kanban = work.kanban
        work.finish({**kanban.metadata, "entities": entities}, success=True, files=kanban.file_list, data_path=kanban.data_path)
    except aion.Refused as refusal:
        hint = "the changes were applied, so do not resend the kanban" if "write" in settings else "narrow 'filter' or 'select'"
        raise aion.GiveUp(f"the entities do not fit into a kanban ({refusal}); {hint}") from None


def settings_errors(settings: ODataSettings) -> list[str]:
    """Returns the errors in the settings that their schema can't detect."""
    errors = []
    if "key" in settings and ("filter" in settings or "every" in settings):
        errors.append("'key' reads a single entity, so it can't be combined with 'filter' or 'every'; remove 'key' or those")
    if "every" in settings and template.PLACEHOLDER.search(settings.get("filter", "")):
        errors.append("'filter' can't have placeholders with 'every', because no kanban supplies values; remove either")
    if "timeZone" in settings and settings["timeZone"] not in zoneinfo.available_timezones():
        errors.append(f"unknown time zone '{settings['timeZone']}'; write a name such as Asia/Tokyo, and install the package tzdata")
    for entry in settings.get("write", ()):
        if "unique" in entry and (entry["operation"] != "create" or not entry["fields"].keys() >= set(entry["unique"])):
            errors.append(f"'unique' of {entry['entitySet']} must list names from 'fields', and requires the operation create")
    return errors


def main() -> None:
    settings, service = load(__file__, ODataSettings), Service()
    if errors := settings_errors(settings):
        raise SystemExit("\n".join(errors))
    session = Session(settings)
    if "every" in settings:
        service.run(source=reader.Poller(service, session, settings).poll)
    else:
        service.run(deliver=lambda work: deliver(session, settings, work))


if __name__ == "__main__":
    main()
