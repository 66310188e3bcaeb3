"""A device that behaves as the original AION does (aion-core, cmd/send-anything/app: client.go and server.go).

device.py send PORT HOME   sends valid and invalid kanban, and prints the answer to each as a line of JSON
device.py take PORT HOME   receives kanban until it is killed, and prints a line of JSON for each one that it forwards

The first line that it prints is "ready". HOME is its AION_HOME.
"""

import hashlib
import json
import sys
import tempfile
from collections.abc import Callable, Iterator
from concurrent import futures
from pathlib import Path
from typing import Any

import grpc
import grpc_tools
from google.protobuf import json_format
from grpc_tools import protoc

HERE = Path(__file__).parent
CHUNK = 128 * 1024


def definitions() -> tuple[Any, Any]:
    """Generates the modules from original.proto and returns them."""
    with tempfile.TemporaryDirectory() as made:
        known = Path(grpc_tools.__file__).parent / "_proto"
        code = protoc.main(["", f"-I{HERE}", f"-I{known}", f"--python_out={made}", f"--grpc_python_out={made}", "original.proto"])
        if code != 0:
            raise SystemExit("original.proto can't be compiled")
        sys.path.insert(0, made)
        import original_pb2
        import original_pb2_grpc

        return original_pb2, original_pb2_grpc


pb, calls = definitions()


def message(code: str, context: Any) -> Any:
    sent = pb.SendContext(code=pb.UploadRequestCode.Value(code))
    sent.context.Pack(context)
    return sent


class Sender:
    """Sends kanban with the files below its home."""

    def __init__(self, port: int, home: Path) -> None:
        self.home = home
        self.stub = calls.SendAnythingStub(grpc.insecure_channel(f"127.0.0.1:{port}"))

    def file(self, path: Path, folder: str) -> Iterator[Any]:
        content = path.read_bytes()
        parts = [content[at : at + CHUNK] for at in range(0, len(content), CHUNK)]
        info = pb.FileInfo(size=len(content), chunkCnt=len(parts), hash=hashlib.md5(content).digest(), name=path.name, relDir=folder)
        yield message("SendingFile_Info", info)
        for number, part in enumerate(parts):
            yield message("SendingFile_CONT", pb.Chunk(context=part, name=path.name, refNum=number))
        yield message("SendingFile_EOF", info)

    def folder(self, path: Path) -> Iterator[Any]:
        files = sorted(file for file in path.rglob("*") if file.is_file())
        info = pb.DirInfo(fileCnt=len(files), dirName=path.name, relParentPath=".")
        yield message("SendingDirInfo", info)
        for file in files:
            yield from self.file(file, str(file.parent.relative_to(path)))
        yield message("EndOfSendingDir", info)

    def kanban(self, name: str, files: list[Path], service: str = "recorder") -> Iterator[Any]:
        sent = pb.SendKanban(deviceName="edge-2", deviceAddr="127.0.0.1", nextService=service, nextNumber=1)
        sent.afterKanban.dataPath = str(self.home / "Data/camera_1")
        sent.afterKanban.fileList.extend(map(str, files))
        sent.afterKanban.connectionKey = "default"
        sent.afterKanban.metadata.update({"case": name})
        yield message("SendingKanban", sent)
        for path in files:
            yield from self.folder(path) if path.is_dir() else self.file(path, ".")
        yield message("EOS", pb.StreamInfo(fileCount=len(files)))

    def send(self, name: str, stream: Iterator[Any]) -> None:
        try:
            answer = self.stub.SendToOtherDevices(stream, timeout=30)
            print(json.dumps({"case": name, "status": pb.UploadStatusCode.Name(answer.statusCode), "message": answer.Message}))
        except grpc.RpcError as error:
            print(json.dumps({"case": name, "status": error.code().name, "message": error.details()}))


def changed(stream: Iterator[Any], code: str, kind: Any, change: Callable[[Any], None]) -> Iterator[Any]:
    """Yields the stream, with the change applied to each message that has this code."""
    for sent in stream:
        if sent.code == pb.UploadRequestCode.Value(code):
            context = kind()
            sent.context.Unpack(context)
            change(context)
            sent.context.Pack(context)
        yield sent


def broken(stream: Iterator[Any], code: str, *, raises: bool) -> Iterator[Any]:
    """Yields the stream up to the first message with this code, and then ends or raises an error."""
    for sent in stream:
        if sent.code == pb.UploadRequestCode.Value(code):
            if raises:
                raise RuntimeError("the sender breaks off")
            return
        yield sent


def send(port: int, home: Path) -> None:
    own = home / "Data/camera_1"
    (own / "shots/day/night").mkdir(parents=True)
    picture, empty, deep = own / "picture.jpg", own / "empty", own / "shots/day/night/deep"
    picture.write_bytes(bytes(range(256)) * 1200)
    empty.touch()
    deep.write_text("deep")
    (own / "shots/one").write_text("one")
    (own / "other/shots").mkdir(parents=True)
    (own / "other/shots/one").write_text("another one")
    (own / "other/deep").write_text("another deep")
    sender = Sender(port, home)

    def good(name: str, *files: Path, service: str = "recorder") -> Iterator[Any]:
        return sender.kanban(name, list(files), service)

    def other(name: str, value: Any) -> Iterator[Any]:
        return changed(good(name, picture), "SendingFile_Info", pb.FileInfo, lambda info: setattr(info, name, value))

    sender.send("alone", good("alone"))
    sender.send("files", good("files", picture, empty, own / "shots"))
    sender.send("hash", other("hash", b"0" * 16))
    sender.send("relDir", other("relDir", "../../../elsewhere"))
    sender.send("name", other("name", "../../../elsewhere"))
    sender.send("size", other("size", 10))
    sender.send("service", good("service", picture, service="recoder"))
    sender.send("short", broken(good("short", picture), "SendingFile_EOF", raises=False))
    sender.send("breaks", broken(good("breaks", picture), "SendingFile_EOF", raises=True))
    sender.send("same names", good("same names", deep, own / "other/deep", own / "shots", own / "other/shots"))


class UploadError(Exception):
    """Signals a failure for which the original's server answers Failed."""


def expect(stream: Iterator[Any], **kinds: Any) -> tuple[str, Any]:
    """Returns the code and content of the next message, which must have one of these codes."""
    sent = next(stream)
    code = pb.UploadRequestCode.Name(sent.code)
    if code not in kinds:
        raise UploadError(f"{code} came")
    content = kinds[code]()
    sent.context.Unpack(content)
    return code, content


def take_file(stream: Iterator[Any], first: Any, folder: Path) -> Path:
    """Writes one file where the original does, and returns the path that the original reports."""
    relative = Path(first.relDir, first.name)
    parts: list[bytes] = []
    while True:
        code, last = expect(stream, SendingFile_CONT=pb.Chunk, SendingFile_EOF=pb.FileInfo)
        if code == "SendingFile_EOF":
            break
        if (last.refNum, last.name) != (len(parts), relative.name):
            raise UploadError(f"wrong chunk of {relative}")
        parts.append(last.context)
    # The original creates only the last message's relDir, writes to the first message's relDir below it, and verifies the file without
    # that second part.
    made = folder / last.relDir
    made.mkdir(parents=True, exist_ok=True)
    (made / relative).write_bytes(b"".join(parts))
    if hashlib.md5((made / last.name).read_bytes()).digest() != first.hash:
        raise UploadError(f"{relative} is damaged")
    return folder / relative


def take_files(stream: Iterator[Any], data: Path) -> list[str]:
    """Receives all files of a kanban. Returns its new fileList, in which the original puts the folders first."""
    folders: list[Path] = []
    files: list[Path] = []
    in_folders = 0
    while True:
        code, content = expect(stream, SendingFile_Info=pb.FileInfo, SendingDirInfo=pb.DirInfo, EOS=pb.StreamInfo)
        if code == "EOS":
            if content.fileCount != len(files) + in_folders:
                raise UploadError("wrong number of files")
            return [str(path) for path in folders + files]
        if code == "SendingFile_Info":
            files.append(take_file(stream, content, data))
            continue
        folders.append(data / content.relParentPath / content.dirName)
        while (inner := expect(stream, SendingFile_Info=pb.FileInfo, EndOfSendingDir=pb.DirInfo))[0] != "EndOfSendingDir":
            take_file(stream, inner[1], folders[-1])
            in_folders += 1


class Taker(calls.SendAnythingServicer):  # type: ignore[misc, name-defined]
    """Receives kanban. Like the original, it forwards each kanban whose first message has arrived, even after a failure."""

    def __init__(self, home: Path) -> None:
        self.home = home

    def SendToOtherDevices(self, stream: Iterator[Any], context: grpc.ServicerContext) -> Any:
        _, first = expect(stream, SendingKanban=pb.SendKanban)
        service = f"{first.nextService}_{first.nextNumber}"
        kanban = json_format.MessageToDict(first.afterKanban)
        try:
            kanban["fileList"] = take_files(stream, self.home / "Data" / service)
            answer = pb.UploadStatus(Message="ok", statusCode="OK")
        except (UploadError, OSError, StopIteration, grpc.RpcError) as error:
            answer = pb.UploadStatus(Message=str(error), statusCode="Failed")
        status = pb.UploadStatusCode.Name(answer.statusCode)
        print(json.dumps({"device": first.deviceName, "service": service, "status": status, "kanban": kanban}))
        return answer


def take(port: int, home: Path) -> None:
    server = grpc.server(futures.ThreadPoolExecutor(8))
    calls.add_SendAnythingServicer_to_server(Taker(home), server)
    server.add_insecure_port(f"127.0.0.1:{port}")
    server.start()
    print("ready")
    server.wait_for_termination()


if __name__ == "__main__":
    what, port, home = sys.argv[1], int(sys.argv[2]), Path(sys.argv[3])
    if what == "take":
        take(port, home)
    else:
        print("ready")
        send(port, home)
