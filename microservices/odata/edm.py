"""Parses a service's $metadata document: its OData version, entity sets and property types."""

import difflib
from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import tzinfo
from xml.etree import ElementTree

from readymade.retry import TryLater

SAP_FORMAT = "{http://www.sap.com/Protocols/SAPData}display-format"


@dataclass(frozen=True)
class Property:
    type: str
    """A primitive type without `Edm.`, or else the qualified name of a Structure or an enumeration."""
    scale: int | None = None
    """The number of fractional digits of a Decimal or of a time's seconds, if it is fixed."""
    is_date_only: bool = False
    """Whether SAP marks this DateTime as a date without a time. V2 has no date type."""


@dataclass
class Structure:
    """An entity type or a complex type. Navigation properties are among its properties."""

    key: list[str] = field(default_factory=list)
    properties: dict[str, Property] = field(default_factory=dict)


class Schema:
    """A service's schema. Unknown names raise TryLater, because they are configuration errors that affect every kanban."""

    def __init__(self, document: bytes, zone: tzinfo | None = None) -> None:
        self.zone = zone
        """The time zone of the service's dates and local times. It comes from the settings, because $metadata lacks it."""
        try:
            root = ElementTree.fromstring(document)
        except ElementTree.ParseError:
            root = ElementTree.Element("none")
        if not root.tag.endswith("}Edmx"):
            raise TryLater("the response to $metadata is not OData metadata; check 'url' and the credentials")
        self.is_v4 = root.get("Version", "").startswith("4")
        schemas = root.findall(".//{*}Schema")
        self._namespaces = {schema.get("Alias"): schema.get("Namespace") for schema in schemas}
        self._elements = {f"{schema.get('Namespace')}.{element.get('Name')}": element for schema in schemas for element in schema}
        kinds = ("}EntityType", "}ComplexType")
        self.structures = {name: self._structure(element) for name, element in self._elements.items() if element.tag.endswith(kinds)}
        self._sets = {
            element.get("Name", ""): self._resolve_type(element.get("EntityType", ""))
            for element in root.iterfind(".//{*}EntityContainer/{*}EntitySet")
        }
        del self._elements  # needed only for parsing, and takes megabytes for an SAP service

    def entity_set(self, name: str, properties: Iterable[str] = ()) -> Structure:
        """Returns the entity type of a set, after checking that it has the given properties."""
        _require_known(name, self._sets, "the service has no entity set")
        structure = self.structures[self._sets[name]]
        for property_name in properties:
            _require_known(property_name, structure.properties, f"{name} has no property")
        return structure

    def _structure(self, element: ElementTree.Element) -> Structure:
        base = self._elements.get(self._resolve_type(element.get("BaseType", "")))
        structure = Structure() if base is None else self._structure(base)
        structure.key += [reference.get("Name", "") for reference in element.iterfind("{*}Key/{*}PropertyRef")]
        for member in (*element.iterfind("{*}Property"), *element.iterfind("{*}NavigationProperty")):
            type_name = self._type_of(member)
            scale = member.get("Precision", "0") if type_name.startswith("DateTime") else member.get("Scale", "")
            structure.properties[member.get("Name", "")] = Property(
                type_name, int(scale) if scale.isdecimal() else None, member.get(SAP_FORMAT) == "Date"
            )
        return structure

    def _type_of(self, member: ElementTree.Element) -> str:
        # V2 names the type of a navigation property in an association.
        for end in self._elements.get(self._resolve_type(member.get("Relationship", "")), ()):
            if end.get("Role") == member.get("ToRole"):
                return self._resolve_type(end.get("Type", ""))
        return self._resolve_type(member.get("Type", ""))

    def _resolve_type(self, type_name: str) -> str:
        namespace, _, name = type_name.removeprefix("Collection(").removesuffix(")").rpartition(".")
        return name if namespace == "Edm" else f"{self._namespaces.get(namespace, namespace)}.{name}"


def _require_known(name: str, known: Iterable[str], message: str) -> None:
    if name not in known:
        similar = difflib.get_close_matches(name, list(known), 1)
        raise TryLater(f"{message} '{name}'" + (f" (did you mean {similar[0]}?)" if similar else "; its $metadata lists the names"))
