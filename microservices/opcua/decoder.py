"""Converts OPC UA values to JSON, including server-defined structures.

One bad member does not spoil a whole value. `value_or_unreadable` turns a ValueRefusedError into the placeholder Unreadable. `compose`
builds an array or structure with null for such a member, and wraps it as Doubtful: a value that is forwarded with a warning.
"""

import base64
import dataclasses
import functools
import math
import struct
import uuid
from collections.abc import Callable
from datetime import UTC, datetime
from typing import NamedTuple

from asyncua import Client, Node, ua
from asyncua.common.ua_utils import data_type_to_variant_type
from asyncua.common.utils import Buffer, NotEnoughData
from asyncua.ua import ua_binary
from readymade.template import as_text
from readymade.values import Doubtful, Unreadable, ValueRefusedError, compose, finite_float, unwrap, value_or_unreadable
from samples import Sample
from session import call

STATUS_MASK = 0xFFFF0000  # the other bits of a status code are flags
UNDESCRIBED_REASON = "the server does not describe this structure; name the nodes of its members"
UNIONS = (ua.StructureType.Union, ua.StructureType.UnionWithSubtypedValues)
SUBTYPED = (ua.StructureType.StructureWithSubtypedValues, ua.StructureType.UnionWithSubtypedValues)


class _Type(NamedTuple):
    kind: ua.VariantType
    structure: ua.StructureDefinition | None = None
    is_abstract: bool = False


class Decoder:
    """Decodes the values of one session, and caches its structure definitions. Must not be called on asyncua's thread.

    asyncua's decoder is not used, because it loads all types of a server, renames members, and caches types by namespace index across
    sessions.
    """

    def __init__(self, client: Client, node_of: Callable[[str], Node]) -> None:
        """`node_of` returns the variable node for a name."""
        self._node_of = node_of
        self._declared_type = functools.cache(self._fetch_declared_type)
        # The data type of each encoding that the server does not link to a type. See `_link_encoding`.
        self._unlinked_encodings: dict[ua.NodeId, ua.NodeId] = {}
        self._client = client
        self._type = functools.cache(self._fetch_type)
        self._encoded_type = functools.cache(self._fetch_encoded_type)

    def sample(self, name: str, data: ua.DataValue | Unreadable) -> Sample:
        """Converts a server's data value to a Sample. The value is dropped only if the status is Bad."""
        if isinstance(data, Unreadable):
            return Sample(datetime.now(UTC), name, data)
        timestamp = data.SourceTimestamp or data.ServerTimestamp or datetime.now(UTC)
        status = ua.StatusCode(data.StatusCode.value & STATUS_MASK if data.StatusCode else 0)
        self._link_encoding(name, data.Value.Value if data.Value else None)
        value = Unreadable(status.name) if status.is_bad() else value_or_unreadable(self._to_json, data.Value, False)
        return Sample(timestamp, name, Doubtful(unwrap(value), status.name) if status.is_uncertain() and not isinstance(value, Unreadable) else value)

    def _link_encoding(self, name: str, value: object) -> None:
        """Falls back to the variable's DataType on servers that have no reference from an encoding to its type."""
        while isinstance(value, list) and value:
            value = value[0]
        if isinstance(value, ua.ExtensionObject) and value.Body and not self._encoded_type(value.TypeId) and (declared := self._declared_type(name)):
            self._unlinked_encodings[value.TypeId] = declared

    def _to_json(self, value: object, is_float32: bool) -> object:
        """Converts a value to JSON data. `is_float32` means that its floats have 32 bits."""
        match value:
            case None | bool() | int() | str():
                return value
            case float():
                return finite_float(value, is_float32)
            case ua.Variant():
                return self._to_json(value.Value, value.VariantType == ua.VariantType.Float)
            case list():
                return compose([value_or_unreadable(self._to_json, inner, is_float32) for inner in value])
            case datetime():
                return value.isoformat().replace("+00:00", "Z") if value.microsecond % 1000 else as_text(value)
            case bytes():
                return base64.b64encode(value).decode()
            case uuid.UUID():
                return str(value)
            case ua.LocalizedText():
                return value.Text
            case ua.NodeId() | ua.QualifiedName():
                return value.to_string()
            case ua.StatusCode():
                return value.name
            case ua.ExtensionObject():
                return None if value.Body is None else self._decode_extension(value.TypeId, Buffer(value.Body))
        if dataclasses.is_dataclass(value):  # a standard structure, which asyncua has already decoded
            members = (member for member in dataclasses.fields(value) if member.name != "Encoding")
            return compose(
                {member.name: value_or_unreadable(self._to_json, getattr(value, member.name), "Float" in str(member.type)) for member in members}
            )
        raise ValueRefusedError(f"AION can't read the type {type(value).__name__}")

    def _decode_extension(self, encoding: ua.NodeId, body: Buffer) -> object:
        try:
            value = self._decode_structure(self._encoded_type(encoding) or self._unlinked_encodings.get(encoding, encoding), body)
            if not len(body):
                return value
        except (NotEnoughData, struct.error, IndexError, ValueError, RecursionError):
            pass
        raise ValueRefusedError("the structure does not fit the server's description of it; name the nodes of its members")

    def _decode_structure(self, data_type: ua.NodeId | None, body: Buffer) -> object:
        """Decodes a structure or union as specified in OPC 10000-6, 5.2.6 to 5.2.8."""
        if standard := ua.extension_objects_by_datatype.get(data_type):
            return self._to_json(ua_binary.struct_from_binary(standard, body), False)
        if data_type is None or (definition := self._type(data_type).structure) is None:
            raise ValueRefusedError(UNDESCRIBED_REASON)
        fields, subtyped = definition.Fields, definition.StructureType in SUBTYPED
        if definition.StructureType in UNIONS:
            switch = ua_binary.Primitives.UInt32.unpack(body)
            fields = [fields[switch - 1]] if switch else []
        absent = set()
        if definition.StructureType == ua.StructureType.StructureWithOptionalFields:
            mask = ua_binary.Primitives.UInt32.unpack(body)
            absent = {field.Name for bit, field in enumerate(field for field in fields if field.IsOptional) if not mask >> bit & 1}
        # In a structure with subtyped values, IsOptional means that the member may hold a subtype.
        return compose(
            {field.Name: None if field.Name in absent else self._decode_member(field, subtyped and field.IsOptional, body) for field in fields}
        )

    def _decode_member(self, member: ua.StructureField, subtyped: bool, body: Buffer) -> object:
        """Decodes one member of a structure. ValueRank is its number of array dimensions, and a negative length means a null array."""
        kind, _, abstract = self._type(member.DataType)

        def elements(dimensions: list[int]) -> object:
            if dimensions:
                return compose([elements(dimensions[1:]) for _ in range(dimensions[0])])
            if kind == ua.VariantType.ExtensionObject and not abstract and not subtyped:
                return self._decode_structure(member.DataType, body)
            return value_or_unreadable(self._to_json, ua_binary.unpack_uatype(kind, body), kind == ua.VariantType.Float)

        if member.ValueRank < 1:
            return elements([])
        length = ua_binary.Primitives.Int32.unpack(body)
        dimensions = [length] if member.ValueRank == 1 else [ua_binary.Primitives.Int32.unpack(body) for _ in range(length)]
        # Reject a corrupt length: there can't be more elements than remaining bytes.
        if math.prod(max(size, 1) for size in dimensions) > max(len(body), 1):
            raise IndexError
        return elements(dimensions) if length >= 0 else None

    def _fetch_encoded_type(self, encoding: ua.NodeId) -> ua.NodeId | None:
        try:
            types = call(self._client.get_node(encoding).get_references(ua.ObjectIds.HasEncoding, ua.BrowseDirection.Inverse))
        except ua.UaStatusCodeError:
            return None
        return ua.NodeId(types[0].NodeId.Identifier, types[0].NodeId.NamespaceIndex) if types else None

    def _fetch_declared_type(self, name: str) -> ua.NodeId | None:
        declared = call(self._client.read_attributes([self._node_of(name)], ua.AttributeIds.DataType))[0].Value.Value
        return declared if isinstance(declared, ua.NodeId) and not self._type(declared).is_abstract and self._type(declared).structure else None

    def _fetch_type(self, data_type: ua.NodeId) -> _Type:
        node = self._client.get_node(data_type)
        try:
            kind = call(data_type_to_variant_type(node))
        except (ua.UaError, ValueError):
            return _Type(ua.VariantType.ExtensionObject)
        if kind != ua.VariantType.ExtensionObject:
            return _Type(kind)
        definition, abstract = (
            call(self._client.read_attributes([node], attribute))[0].Value.Value
            for attribute in (ua.AttributeIds.DataTypeDefinition, ua.AttributeIds.IsAbstract)
        )
        if not isinstance(definition, ua.StructureDefinition):
            definition = None
        elif definition.BaseDataType.NamespaceIndex and (base := self._type(definition.BaseDataType).structure):
            # Some servers leave the inherited members out.
            own_names = {field.Name for field in definition.Fields}
            definition.Fields = [field for field in base.Fields if field.Name not in own_names] + definition.Fields
        return _Type(kind, definition, bool(abstract) or data_type == ua.NodeId(ua.ObjectIds.Structure))
