"""The explorer on a terminal of its own, which is read as text."""
import fcntl
import os
import pty
import re
import struct
import subprocess
import termios
import threading
import time

from network import Machine

WIDTH, HEIGHT = 120, 50


class Explorer:
    """An open `faultline connect`, on a terminal of its own."""

    def __init__(self, machine: Machine, command: list[str], env: dict[str, str], directory: str) -> None:
        self.terminal, inner = pty.openpty()
        self.width = WIDTH
        self.said = self.before = ''        # since the last screen, and before that
        self.resize()
        self.process = subprocess.Popen(machine.command('setsid', '--ctty', *command), stdin=inner, stdout=inner, stderr=inner,
                                        env={**os.environ, **env, 'TERM': 'vt100'}, cwd=directory)
        os.close(inner)
        threading.Thread(target=self.listen, daemon=True).start()

    def listen(self) -> None:
        while True:
            try:
                said = os.read(self.terminal, 1 << 16).decode(errors='replace')
            except OSError:         # it has ended
                return
            self.said += said

    def resize(self) -> None:
        self.width = 2 * WIDTH + 1 - self.width
        fcntl.ioctl(self.terminal, termios.TIOCSWINSZ, struct.pack('HHHH', HEIGHT, self.width, 0, 0))

    def screen(self) -> str:
        """What it shows now. If its terminal has another size, it prints everything again."""
        self.before, self.said = (self.before + self.said)[:5000], ''
        self.resize()
        time.sleep(0.7)
        rows = [[' '] * (2 * WIDTH) for _ in range(HEIGHT + 1)]
        row = column = 0
        for codes, last, text in re.findall(r'\x1b\[([\d;?]*)([A-Za-z])|\x1b[()]?.|([^\x00\x0e\x0f])', self.said):
            numbers = [int(code) for code in re.findall(r'\d+', codes)] or [1]
            if last == 'H':
                row, column = numbers[0] - 1, numbers[-1] - 1 if numbers[1:] else 0
            elif last in ('A', 'B'):
                row += numbers[0] if last == 'B' else -numbers[0]
            elif last in ('C', 'D'):
                column += numbers[0] if last == 'C' else -numbers[0]
            elif text == '\n':
                row += 1
            elif text in ('\r', '\b', '\t'):
                column = {'\r': 0, '\b': column - 1, '\t': column // 8 * 8 + 8}[text]
            elif text:
                rows[min(row, HEIGHT)][min(column, 2 * WIDTH - 1)] = text
                column += 1
        return '\n'.join(''.join(row).rstrip() for row in rows)

    def dead(self) -> set[str]:
        """The names that it marks as down: on the map, or in a heading or a cell of the grid."""
        screen = self.screen()
        return {*re.findall(r'(\S+)(?: +DEAD\b| ?✕)', screen), *re.findall(r'  ✕ (\S+)', screen)}

    def end(self) -> None:
        self.process.kill()
        self.process.wait()
