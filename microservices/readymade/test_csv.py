"""Tests that CSV files in real-world formats either give the right values or are rejected with a reason."""

import tracemalloc

import pytest

from readymade.csv_file import CsvFile
from readymade.csv_values import values
from readymade.encoding import UnreadableFileError

EXPECTED_ROWS = [{"part": "007", "mm": 10.01, "n": 3}, {"part": "120", "mm": -1234.5, "n": 40}]
# The same two rows in two dialects.
PLAIN = "part,mm,n\n007,10.01,3\n120,-1234.5,40\n"
GERMAN = "part;mm;n\r\n007;10,01;3\r\n120;-1.234,5;40\r\n"


@pytest.fixture
def read(tmp_path):
    """Returns a function that parses text or bytes as a CSV file. `texts` names the columns that stay strings."""

    def rows(content, decimal="", texts=(), **form):
        (tmp_path / "a.csv").write_bytes(content.encode() if isinstance(content, str) else content)
        return [row for _, row in values(CsvFile(tmp_path / "a.csv", **form), decimal, texts)]

    return rows


@pytest.mark.parametrize(
    "content",
    [
        PLAIN,
        GERMAN,
        PLAIN.rstrip(),
        PLAIN.replace("\n", "\r"),
        PLAIN.replace("\n", "\r\r\n") + "\x1a",
        PLAIN.replace(",", " , "),
        PLAIN.replace(",", "|"),
        PLAIN.replace("007", '="007"').replace("-1234.5", '"1,234.5-"'),
        PLAIN.replace("10.01", "１０．０１").replace("120", "120\0\0\0"),
        PLAIN.replace(",n\n", ",n\n,mm,[pcs]\n"),
        PLAIN.replace("120", "\ufeffpart,mm,n\n# second lot\n120"),
        "sep=;\n" + GERMAN,
        "Lot 7, line 2;;\r\n;;\r\n" + GERMAN.replace("\r\n", ";\r\n;;;\r\n"),
        "Device;G-100\nSerial;4711\nOperator;Sato\nLot;7\n\n" + GERMAN,
        "Device;G-100\nSerial;4711\nOperator;Sato\nLot;7\n" + GERMAN,
        *(GERMAN.replace(";", "\t").encode(name) for name in ("utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "utf-32")),
    ],
)
def test_each_csv_dialect_gives_the_same_rows(read, content):
    found = read(content)
    assert found == EXPECTED_ROWS and [type(value) for value in found[1].values()] == [str, float, int]


@pytest.mark.parametrize(
    ("name", "encoding"),
    [("部品番号①", "cp932"), ("温度", "cp932"), ("t ℃", "cp932"), ("Größe µm", "cp1252"), ("Länge °C", "cp1252"), ("温度 😀", "utf-8")],
)
def test_encoding_is_detected_from_the_bytes(read, name, encoding):
    assert read(f"{name},n\na,1\n".encode(encoding)) == [{name: "a", "n": 1}]


@pytest.mark.parametrize(
    ("cells", "expected"),
    [
        (["10,5", "11", "9,25"], [10.5, 11, 9.25]),
        (["10,5", "9,25"], [10.5, 9.25]),
        (["1.234", "0.5"], [1.234, 0.5]),
        (["1.234", "0,5"], [1234, 0.5]),
        (["+0010.50", "1e-3", "OVER", "NaN"], [10.5, 0.001, "OVER", None]),
        (["12", "A13", "14"], ["12", "A13", "14"]),
        (["340123450000000017", "5"], ["340123450000000017", "5"]),
        (["0.30000000000000004", "12345678901234567.125", "1e999"], [0.30000000000000004, "12345678901234567.125", "1e999"]),
        (["04.03.2026", "192.168.100.200", "01/02/2026"], ["04.03.2026", "192.168.100.200", "01/02/2026"]),
        (['"a;""b""\nc"', "N/A"], ['a;"b"\nc', "N/A"]),
    ],
)
def test_column_is_numeric_only_if_no_digit_is_lost(read, cells, expected):
    """The cells form one column, which is read alone and beside another. Its cells together decide the decimal mark."""
    assert read("\n".join(["v", *cells])) == [{"v": value} for value in expected]
    assert read("\n".join(["v;n", *(f"{cell};1" for cell in cells)])) == [{"v": value, "n": 1} for value in expected]


@pytest.mark.parametrize(
    ("content", "cause", "cure", "expected"),
    [
        ("a;b\nx;1.234\n", "1.234 in line 2 may have a decimal mark or", {"decimal": "."}, [{"a": "x", "b": 1.234}]),
        ('a,b\nx,"1,234"\n', "1,234 in line 2 may have a decimal mark or", {"decimal": "."}, [{"a": "x", "b": 1234}]),
        ("a;b\n1;1.5\n2;2,5\n", "has 1.5 in line 2 and 2,5 in line 3", {"texts": ["b"]}, [{"a": 1, "b": "1.5"}, {"a": 2, "b": "2,5"}]),
        ("x,1\ny,ERR\n", "line 1 has numbers where the header", {"columns": ["a", "b"]}, [{"a": "x", "b": 1}, {"a": "y", "b": "ERR"}]),
        ("Device;G-100\n\na;b\n1;2\n", "both line 1 and line 3 could be the header", {"header_line": 3}, [{"a": 1, "b": 2}]),
        ("a,a\n1,2\n", "two columns have the name 'a'", {"header_line": 1, "columns": ["a", "b"]}, [{"a": 1, "b": 2}]),
        ("a;b|c\nx;y|z\n", "both a semicolon and a bar", {"delimiter": "|"}, [{"a;b": "x;y", "c": "z"}]),
        ("Деталь,n\na,1\n".encode("cp1251"), "set 'encoding'", {"encoding": "windows-1251"}, [{"Деталь": "a", "n": 1}]),
        ("零件编号,n\na,1\n".encode("gbk"), "set 'encoding'", {"encoding": "GBK"}, [{"零件编号": "a", "n": 1}]),
    ],
)
def test_ambiguous_file_is_rejected_until_a_setting_resolves_it(read, content, cause, cure, expected):
    """`cause` is part of the error message, and `cure` is the setting that makes the file readable."""
    with pytest.raises(UnreadableFileError, match=cause):
        read(content)
    assert read(content, **cure) == expected


@pytest.mark.parametrize(
    ("content", "cause"),
    [
        (PLAIN + "121,10,5,2\n", "line 4 has 4 values for 3 columns"),
        ("part,mm\n1,10,5\n2,10,6\n", "line 2 has 3 values for 2 columns"),
        ("part;mm\n1;2,5\n2;2,5;3\n", "line 3 has 3 values for 2 columns"),
        ("x,2026-03-04\ny,2026-03-05\n", "line 1 has numbers where the header"),
        (PLAIN + '"121,1,2\n122,1,2\n', "a quote in line 4 is not closed"),
        (PLAIN + "x" * 80_001, "line 4 has more than 80000 characters"),
        (b"PK\x03\x04", "it is a workbook"),
        (PLAIN.encode("utf-16")[:-1], "bytes that are not valid utf-16"),
    ],
    ids=range(8),
)
def test_malformed_file_is_rejected_with_the_location_of_the_error(read, content, cause):
    with pytest.raises(UnreadableFileError, match=cause):
        read(content)


def test_memory_does_not_grow_with_the_file(tmp_path):
    def peak(count):
        (tmp_path / "a.csv").write_text("part;note\n" + "".join(f"{n};{'x' * 500}\n" for n in range(count)))
        tracemalloc.start()
        try:
            assert sum(1 for _ in values(CsvFile(tmp_path / "a.csv"))) == count
            return tracemalloc.get_traced_memory()[1]
        finally:
            tracemalloc.stop()

    assert peak(5_000) < 1.2 * peak(500)


@pytest.mark.parametrize(
    ("head", "form"),
    [
        ("Oven 2\nat,t,h\n,degC,%RH\n", {}),
        ("at,t,h\nhh:mm,Deg C,%\n,Avg,Max\n", {}),
        ('"TOA5","Roof","CR1000","1"\n"at","t","h"\n"TS","RN","Counts"\n"","","Tot"\n', {}),
        ("at,t,h\nlocal,Grad,Prozent\n", {"header_line": 1}),
        ("at,t,h\nlimit,30,60\n", {"data_line": 3}),
    ],
)
def test_unit_lines_below_the_header_are_skipped(read, head, form):
    assert read(head + "10:00,21,40\n10:01,22,ERR\n", **form) == [{"at": "10:00", "t": 21, "h": 40}, {"at": "10:01", "t": 22, "h": "ERR"}]
