"""Runs the program on a pseudo-terminal, for what depends on its width or needs keys."""
import fcntl
import os
import pty
import select
import struct
import subprocess
import termios

from runner.program import LIMIT, Miss, Program


def _read(descriptor: int) -> bytes:
    if not select.select([descriptor], [], [], LIMIT)[0]:
        raise Miss(f"the terminal was silent for {LIMIT} s")
    try:
        return os.read(descriptor, 65536)
    except OSError:  # how Linux reports that the program has ended
        return b""


def run_on_terminal(program: Program, width: int, *arguments: str, prompt: str = "", keys: str = "") -> str:
    """Returns all that the program writes. Types `keys` once it has written `prompt`."""
    ours, theirs = pty.openpty()
    fcntl.ioctl(theirs, termios.TIOCSWINSZ, struct.pack("4H", 24, width, 0, 0))
    output = b""
    with subprocess.Popen([program.path, *arguments], cwd=program.folder, env={**program.environment, "TERM": "xterm"},
                          stdin=theirs, stdout=theirs, stderr=theirs, start_new_session=True) as process:
        os.close(theirs)
        try:
            while part := _read(ours):
                output += part
                if keys and prompt.encode() in output:
                    os.write(ours, keys.encode())
                    keys = ""
        finally:
            process.kill()
            os.close(ours)
    return output.decode().replace("\r\n", "\n")
