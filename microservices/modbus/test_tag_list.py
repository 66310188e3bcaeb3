"""Tests the parsing of register lists in vendors' formats.

A list is a CSV file with one tag (a named value) per row. The parser turns each row into an address such as `40001 INT * 0.1`, which gives the
register, type and scaling.
"""

import functools
import re

import pytest
from addresses import parse_point
from readymade.schema import schema_of
from readymade.tags import addresses_to_read
from tag_list import STRING_TYPES, TYPE_SYNONYMS, address_parser
from tests.address_contract import assert_reads_only_valid_addresses


@pytest.fixture
def tags(tmp_path, monkeypatch):
    """Returns a function that parses CSV text with the given connector settings, and returns each tag's address by name."""
    monkeypatch.setenv("AION_SERVICES_DIR", str(tmp_path))

    def read(text, encoding="utf-8", **settings):
        (tmp_path / "list.csv").write_bytes(text.encode(encoding))
        return addresses_to_read("list.csv", schema_of(__file__), functools.partial(address_parser, settings), settings.get("columns"))

    return read


@pytest.mark.parametrize(
    ("text", "settings", "addresses"),
    [
        ("Name,Address\nU,40001 REAL CDAB\nOn,coil 3\nI,30003.1", {}, {"U": "40001 REAL CDAB", "On": "coil 3", "I": "30003.1"}),
        (
            "Zähler EM-3;;;\r\n\r\nRegister;Bezeichnung;Datentyp;Faktor\r\nMesswerte;;;\r\n30001;Spannung L1.N;u32;0,01\r\n;Energie;;\r\n30003;f;Float;-",
            {"encoding": "utf-16"},
            {"Spannung L1_N": "30001 UINT32 * 0.01", "f": "30003 FLOAT32"},
        ),
        (
            "Signal Name\tType\tDivisor\tAddress\tQuantity\nP\tI32\t1000\t32080\t2",
            {"table": "holding", "countsFrom": 0},
            {"P": "holding 32080 INT32 * 0.001"},
        ),
        (
            "Parameter,Address (hex),Function code,Format,Scale,Value offset,Word order\nT,0010,04,S16,0.1,-40,\nE,000AH,3/16,U32,1,,cdab",
            {"countsFrom": 1},
            {"T": "input 15 INT16 * 0.1 - 40", "E": "holding 9 UINT32 CDAB"},
        ),
        (
            "Name,Address,Type,Words\nModel,40001,ASCII,8\nRESERVED,40009,,4\nSpare 2,40013\nReserve power,40014",
            {},
            {"Model": "40001 STRING[16]", "Reserve power": "40014"},
        ),
        ("名称,アドレス,データ型\n温度,40001,INT", {"encoding": "shift_jis"}, {"温度": "40001 INT"}),
    ],
)
def test_register_list_is_converted_to_addresses(tags, text, settings, addresses):
    assert tags(text, **settings) == addresses


def test_invalid_rows_are_logged_and_skipped(tags, caplog):
    rows = [
        "Name;Address;Type;Length;Factor",
        "U;40001;INT",
        "U;40002;INT",
        ";40003",
        "B;40004;BCD",
        "L;40005;INT;2",
        "F;40007;INT;1;1.000",
        "I;40008",
    ]
    assert tags("\n".join(rows)) == {"U": "40001 INT", "I": "40008"}
    assert [message.partition(": skipped ")[2] for message in caplog.messages] == [
        "line 3, 'U': line 2 already has the same name; rename one of the tags",
        "line 4, '': a name needs 1 to 63 characters",
        "line 5, 'B': '40004 BCD' is not a Modbus address with its type",
        "line 6, 'L': the tag has a length of 2 registers, which does not fit the type INT",
        "line 7, 'F': '1.000' is not a plain number",
    ]


def test_address_that_contradicts_its_function_code_is_skipped(tags, caplog):
    # Addresses from 30001 are input registers, which function 4 reads. Function 3 reads holding registers.
    assert tags("Name,Address,Function code\na,30775,3\nb,30001,4") == {"b": "30001"}
    assert "30775 is not in the table holding" in caplog.text


@pytest.mark.parametrize(
    ("text", "cure"),
    [
        ("Name,Address\na,40001\nb,100", "set 'table' and 'countsFrom'"),
        ("Name,Address\na,0010\nb,001A", "rename the column to 'Address hex'"),
        ("Name,Address,Gain\na,40001,10", "rename the column to Factor or Divisor"),
        ("Name,Address,Offset\na,40002,1", "rename it to 'Value offset'"),
        ("What,Where\na,40001", "headers Name and Address"),
        ("PK\x03\x04", "workbook or an archive, not a text file; save it as CSV in UTF-8"),
        pytest.param("Name,Address\n" + "a,40001\n" * 20_001, "more than 20000 tags", id="too long"),
    ],
)
def test_ambiguous_or_unreadable_list_is_rejected_with_advice(tags, text, cure):
    with pytest.raises(SystemExit, match=cure):
        tags(text)


def test_invalid_deadband_is_ignored_and_the_tag_is_kept(tags, caplog):
    found = tags("Name;Address;Dead band\na;40001;0,5\nb;40002;2 %\nc;40003;-\nd;40004;1.000\ne;40005;-1\nf;40006;0.125")
    # An invalid deadband becomes 0, and "-" means that the tag has none. 1.000 is invalid, because it may mean one or a thousand.
    assert list(found) == list("abcdef") and found.deadbands == {"a": 0.5, "b": 0, "d": 0, "e": 0, "f": 0.125}
    assert len(caplog.messages) == 3 and "the deadband of line 3, 'b': '2 %' is not a plain number" in caplog.messages[0]


def test_the_linear_scaling_of_kepware_is_exact_and_does_not_clamp(tags, caplog):
    rows = [
        "Tag Name,Address,Data Type,Scaling,Raw Low,Raw High,Scaled Low,Scaled High,Scaled Data Type,Clamp Low,Negate Value",
        "heat,400001,Short,Linear,0,27648,-50,150,Double,1,0",
        "draft,400002,Short,Linear,819.000000,4095.000000,0.000000,10.000000,Double,0,1",
        "count,400003,Long,None,0,1000,0,10",
        "flow,400005,Word,Square Root,0,100,0,10",
        "level,400006,Word,Linear,0,100,,10",
    ]
    found = tags("\n".join(rows))

    def scaled(name, *raws):
        return [parse_point(found[name], "ABCD").decode(raw.to_bytes(2, signed=True)) for raw in raws]

    # `heat` maps 0..27648 to -50..150. `draft` maps 819..4095 to 0..10, and is negated.
    assert scaled("heat", -6912, 0, 6912, 27648) == [-100, -50, 0, 150] and scaled("draft", 819, 4095) == [0, -10]
    # `count` is not scaled. `flow` (a square root) and `level` (no Scaled Low) are skipped with a warning.
    assert found["count"] == "400003 DINT" and len(found) == 3 and len(caplog.messages) == 2


def test_schema_accepts_every_type_name():
    form = schema_of(__file__)["read"]["cells"]["type"]
    assert [name for name in (*TYPE_SYNONYMS, *TYPE_SYNONYMS.values(), *STRING_TYPES) if not re.fullmatch(form, name)] == []


def test_the_connector_and_check_agree_on_addresses(tmp_path):
    """`aionctl check` is tested against the same list of valid and invalid addresses."""
    assert_reads_only_valid_addresses(__file__, functools.partial(address_parser, {}), tmp_path)


def test_columns_setting_overrides_the_built_in_headers(tags):
    text = 'Meter 3\nName;"Point\nid";REG;Gain;Offset;Type\nx;heat;40 001;１０;-1 200;analog\n'
    # A column is named by its header or its number. An empty name turns a column off.
    columns = {"tag": "Point id", "address": "reg", "divisor": "Gain", "valueOffset": "5", "type": "", "host": "IP"}
    assert tags(text, columns=columns) == {"heat": "40001 * 0.1 - 1200"}


def test_column_numbers_read_a_list_without_a_header(tags):
    assert tags("40001,Name,REAL\n40003,b,INT\n", columns={"tag": "2", "address": "1", "type": "3"}) == {"Name": "40001 REAL", "b": "40003 INT"}


@pytest.mark.parametrize("column", ["Gain,10", "Offset,2", "Type,Analog", "Function,Oil temperature", "Resolution,16", "Size,2"])
def test_column_numbers_read_no_other_column(tags, column):
    header, cell = column.split(",")
    assert tags(f"Point,Address,{header}\nheat,40001,{cell}\n", columns={"tag": "1", "address": "2"}) == {"heat": "40001"}


@pytest.mark.parametrize("padding", ["\t", ",;;"])
def test_padding_is_not_the_delimiter_of_a_list_without_a_header(tags, padding):
    assert tags(f"a,40001{padding}\nb,40002{padding}\n", columns={"tag": "1", "address": "2"}) == {"a": "40001", "b": "40002"}


def test_rejection_lists_the_headers_and_suggests_a_mapping(tags):
    with pytest.raises(SystemExit, match=r"it has 'Point', 'Reg';.*columns: \{tag: HEADER, address: HEADER\}"):
        tags("Point,Reg\nheat,40001\n")
    with pytest.raises(SystemExit, match="such as 'Kind'"):
        tags("Name,Address\nheat,40001\n", columns={"type": "Kind"})
