"""Tag tables and data blocks with the columns of TIA Portal."""

import functools

import pytest
from readymade.schema import schema_of
from readymade.tags import addresses_to_read
from tag_list import dialect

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
    file.write_text(text)
    return addresses_to_read(str(file), schema_of(__file__), functools.partial(dialect, block))


def test_a_tag_table(tmp_path, caplog):
    assert addresses(tmp_path / "tags.csv", TABLE) == {"Start": "I0.0 BOOL", "Motor_Speed": "MW10 INT", "Total": "MB20 LREAL"}
    assert "line 5, 'Delay'" in caplog.text


def test_a_data_block(tmp_path, caplog):
    expected = {"On": "X0.1 BOOL", "Speed": "D2 REAL", "Zones": "W6 INT[3]", "Order": "B12 STRING[254]", "Since": "B268 DTL"}
    assert addresses(tmp_path / "db.csv", BLOCK, 7) == {name: f"DB7.DB{rest}" for name, rest in expected.items()}
    assert len(caplog.messages) == 1 and "'Names'" in caplog.text
    with pytest.raises(SystemExit, match="set 'block'"):
        addresses(tmp_path / "db.csv", BLOCK)


def test_members_of_the_same_name_get_that_of_their_structure(tmp_path):
    block = 'Name;Data type;Offset\nMotor1;Struct;0.0\nSpeed;Int;0.0\nMotor2;"Drive";2.0\nSpeed;Int;2.0\nLoad;Int;4.0\n'
    expected = {"Speed": 0, "Motor1_Speed": 0, "Motor2_Speed": 2, "Load": 4}
    assert addresses(tmp_path / "db.csv", block, 1) == {name: f"DB1.DBW{byte} INT" for name, byte in expected.items()}
