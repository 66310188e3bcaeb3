"""Tests the parsing of tag tables and data blocks exported from TIA Portal, and of Kepware exports."""

import functools
import re

import pytest
from addresses import parse_point
from readymade.schema import schema_of
from readymade.tags import addresses_to_read
from tag_list import address_parser
from tests.address_contract import assert_reads_only_valid_addresses

TABLE = """Name;Path;Data Type;Logical Address;Comment;Hmi Visible
Start;Default tag table;Bool;%I0.0;"green; left";True
Motor.Speed;Default tag table;Int;%MW10;;True
Total;Default tag table;LReal;%M20.0;;True
Delay;Default tag table;Timer;%T1;;True
"""
BLOCK = """\tName\tData type\tOffset\tStart value
\tStatic\t\t\t
\tDrive\tStruct\t0.0\t
\tOn\tBool\t0,1\tfalse
\tSpeed\tReal\t2\t0.0
\tZones\tArray[1..3] of Int\t6.0\t
\tOrder\tString\t12.0\t''
\tSince\tDTL\t268.0\t
\tNames\tArray[0..1] of String\t280.0\t
"""


def addresses(file, text, block=None):
    """Writes the export to `file`, and returns the connector's address for each tag. `block` is the data block's number."""
    file.write_text(text)
    return addresses_to_read(str(file), schema_of(__file__), functools.partial(address_parser, block))


def test_tag_table_is_converted_to_addresses(tmp_path, caplog):
    assert addresses(tmp_path / "tags.csv", TABLE) == {"Start": "I0.0 BOOL", "Motor_Speed": "MW10 INT", "Total": "MB20 LREAL"}
    assert "line 5, 'Delay'" in caplog.text


def test_data_block_is_converted_to_addresses_and_needs_its_block_number(tmp_path, caplog):
    expected = {"On": "X0.1 BOOL", "Speed": "D2 REAL", "Zones": "W6 INT[3]", "Order": "B12 STRING[254]", "Since": "B268 DTL"}
    assert addresses(tmp_path / "db.csv", BLOCK, 7) == {name: f"DB7.DB{rest}" for name, rest in expected.items()}
    assert len(caplog.messages) == 1 and "'Names'" in caplog.text
    with pytest.raises(SystemExit, match="set 'block'"):
        addresses(tmp_path / "db.csv", BLOCK)


def test_duplicate_member_names_are_prefixed_with_their_structure(tmp_path):
    block = 'Name;Data type;Offset\nMotor1;Struct;0.0\nSpeed;Int;0.0\nMotor2;"Drive";2.0\nSpeed;Int;2.0\nLoad;Int;4.0\n'
    expected = {"Speed": 0, "Motor1_Speed": 0, "Motor2_Speed": 2, "Load": 4}
    assert addresses(tmp_path / "db.csv", block, 1) == {name: f"DB1.DBW{byte} INT" for name, byte in expected.items()}


@pytest.mark.parametrize(
    ("address", "kind", "expected"),
    [
        ("DB1,X0.3", "Boolean", "DB1.DBX0.3 BOOL"),
        ("db1,int2", "Short", "DB1.DBW2 INT"),
        ("DB1,I2", "Default", "DB1.DBW2 INT"),
        ("DB1.D10", "Float", "DB1.DBD10 REAL"),
        ("DB1,DI10", "", "DB1.DBD10 DINT"),
        ("MBYTE20", "Byte", "MB20 BYTE"),
        ("IINT4", "Word", "IW4 WORD"),
        ("DB1,C3", "Char", "DB1.DBB3 SINT"),
        # S7 is big-endian, so a word's bit 0 is in its second byte.
        ("DB1,W4.0", "Boolean", "DB1.DBX5.0 BOOL"),
        ("DB1.DBD4.31", "Boolean", "DB1.DBX4.7 BOOL"),
        ("DB1,STRING8.20", "String", "DB1.DBB8 STRING[20]"),
        ("DB1,B8.6", "String", "DB1.DBB8 CHAR[6]"),
        ("DB1,TIME8", "String", "DB1.DBD8 TIME"),
        ("DB1,DT8", "String", "DB1.DBB8 DT"),
        ("DB1.DBW8 [4]", "Short Array", "DB1.DBW8 INT[4]"),
        ("DB1,X76[12]", "Boolean Array", "DB1.DBX76.0 BOOL[12]"),
        ("DB1,KT10", "Long", None),
        ("DB1,W4", "BCD", None),
        ("DB1,W4", "Float", None),
        ("DB1,W4.16", "Boolean", None),
        ("DB1,X4", "Byte", None),
    ],
)
def test_kepware_addresses_are_converted_or_skipped(tmp_path, caplog, address, kind, expected):
    """An expected None means that the tag is skipped with a warning."""
    assert addresses(tmp_path / "tags.csv", f'Tag Name,Address,Data Type\na,"{address}",{kind}\nb,MW0,Word\n').get("a") == expected
    assert ("line 2" in caplog.text) == (not expected)
    # The patterns in the connector's settings schema must accept each tag that the parser accepts.
    for column, cell in (("address", address), ("type", kind or "Word")) if expected else ():
        assert re.fullmatch(schema_of(__file__)["read"]["cells"][column], cell.replace(" ", ""), re.IGNORECASE)


def test_an_array_of_bits_continues_in_the_next_byte():
    bits = parse_point("DB1.DBX4.6 BOOL[4]")
    # The array covers bits 6 and 7 of byte 4, and bits 0 and 1 of byte 5.
    assert (bits.start, bits.end, bits.decode(b"\x40\x02")) == (4, 6, [True, False, False, True])


def test_the_connector_and_check_agree_on_addresses(tmp_path):
    """`aionctl check` is tested against the same list of valid and invalid addresses."""
    assert_reads_only_valid_addresses(__file__, functools.partial(address_parser, None), tmp_path)
