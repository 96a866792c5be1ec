#!/usr/bin/env python3
"""Measures how long the explorer takes from a key to the next picture.

    measure-keys.py [--grid] PROGRAM FILE [ROUNDS]       3 rounds by default; --grid measures only the grid

The explorer runs in a pseudo-terminal of 120x36. Like a person, the script goes on while it works in the background.
Output only counts as an answer once the explorer has read the key. The processor time of the slowest key tells
whether other programs kept the explorer waiting.
"""
import fcntl
import os
import pty
import select
import signal
import statistics
import struct
import sys
import termios
import time

QUIET = 0.05  # seconds without output or work after which the screen is complete
IDLE = 0.001  # seconds of processor time that the explorer may use meanwhile
# maximum seconds to wait for that: at the start, once for the view of each task, and after any other key
FOR_START, FOR_VIEW, FOR_KEY = 60, 3, 0.2
NO_ANSWER = 1  # seconds after which a key has changed nothing
LIMIT = 0.050

UP, DOWN, RIGHT, LEFT, BACKSPACE = "\x1b[A", "\x1b[B", "\x1b[C", "\x1b[D", "\x7f"
# each task has keys that prepare it, the keys to measure, and keys that undo them
GRID_TASKS = [
    ("arrows on the grid", "7", [RIGHT, DOWN, DOWN, LEFT, UP, RIGHT, "G", "g"], ""),
    ("the grid: kill, undo", "g", ["K", "u"], ""),
    ("the grid: drain, undo", "g", ["D", "u"], ""),
    ("the grid: cut off, undo", "g", ["X", "u"], ""),
    ("the grid: arrows after a failure", "gK", [RIGHT, DOWN, LEFT, UP], "u"),
    ("the grid: a second failure", "gKl", ["K", "u"], "u"),
    ("the grid: zoom in and out", "g", ["\r", "\r", BACKSPACE, BACKSPACE], ""),
    ("the grid: all problems", "gK", ["3", DOWN, "3"], "u"),
    ("the grid: details of a row", "gj", ["\r", BACKSPACE], ""),
    ("the grid: carrying a replica", "gj", ["M", RIGHT, LEFT, BACKSPACE], ""),
    ("the grid: a larger window", "", [(160, 50), (120, 36)], ""),
]
OTHER_TASKS = [
    ("arrows on the map", "5", [RIGHT, DOWN, LEFT, UP, DOWN, DOWN, DOWN, UP], ""),
    ("kill a region, undo", "g", ["K", "u"], ""),
    ("drain a region, undo", "g", ["D", "u"], ""),
    ("cut off a region, undo", "g", ["X", "u"], ""),
    ("arrows after a failure", "gK", [RIGHT, DOWN, LEFT, UP], "u"),
    ("worst failures, arrows there", "", ["w", DOWN, DOWN, UP], "q"),
    ("batches of a maintenance", "", ["d", DOWN, DOWN], "q"),
    ("what each failure does (matrix)", "", ["m", DOWN, RIGHT, UP], "m5"),
    ("replica moves", "", ["S"], "q"),
    ("replica moves after a failure", "gK", ["S"], "qu"),
    ("revival after a failure", "gK", ["W"], "qu"),
    ("the shards, arrows there", "", ["2", DOWN, DOWN, UP, "G", "g"], "5"),
    ("the shards after a failure", "gK", ["2", DOWN, DOWN, "G", "g"], "u5"),
    ("other columns of the shards", "2", ["v", "v", "v", "v"], "5"),
    ("another order of the shards", "2", [">", ">", ">"], "5"),
    ("a filter for shards, typed", "2", list("f0012") + ["\r"], "\x1b5"),
    ("a search, typed", "2", list("/0012") + ["\r", "n", "N"], "\x1b5"),
    ("problems after a failure", "gK", ["3", DOWN, DOWN], "u5"),
    ("the timeline, arrows there", "gK", ["4", DOWN, UP], "u5"),
    ("services", "", ["6"], "5"),
    ("a larger window", "", [(150, 50), (120, 36)], ""),
]


def parent_of(process):
    try:
        with open("/proc/%s/stat" % process) as file:
            return int(file.read().rpartition(")")[2].split()[1])
    except (OSError, IndexError):  # it has ended
        return None


class Explorer:
    def __init__(self, program, file):
        self.process, self.terminal = pty.fork()
        if not self.process:
            os.environ.update(TERM="xterm-256color", FAULTLINE_JOURNAL="/dev/null")
            os.execv(program, [program, file])
        self.resize((120, 36))
        self.wait_until_quiet(FOR_START, 2)
        self.input = os.open("/proc/%d/fd/0" % self.process, os.O_RDONLY | os.O_NOCTTY)

    def resize(self, size):
        columns, rows = size
        fcntl.ioctl(self.terminal, termios.TIOCSWINSZ, struct.pack("HHHH", rows, columns, 0, 0))

    def has_output(self, seconds):
        if not select.select([self.terminal], [], [], seconds)[0]:
            return False
        os.read(self.terminal, 1 << 20)
        return True

    def has_unread_keys(self) -> bool:
        return bool(select.select([self.input], [], [], 0)[0])

    def wait_for_answer(self) -> bool:
        end = time.monotonic() + FOR_START
        while time.monotonic() < end:
            answered = self.has_output(NO_ANSWER)
            if not self.has_unread_keys():
                return answered
        sys.exit("measure-keys: the explorer doesn't read its keys")

    def wait_until_quiet(self, patience, seconds=QUIET):
        """Waits until the explorer and its background queries have neither printed nor computed anything for a while."""
        end = time.monotonic() + patience
        while time.monotonic() < end:
            before = self.processor_seconds()
            if not self.has_output(seconds) and self.processor_seconds() - before < IDLE and not self.has_children():
                break

    def has_children(self):
        return any(parent_of(name) == self.process for name in os.listdir("/proc") if name.isdigit())

    def processor_seconds(self):
        with open("/proc/%d/schedstat" % self.process) as file:
            return int(file.read().split()[0]) / 1e9

    def press(self, key, patience=FOR_KEY):
        """Returns the seconds until the next picture and the processor time, or None if the key changes nothing."""
        start, worked = time.monotonic(), self.processor_seconds()
        if isinstance(key, tuple):
            self.resize(key)
        else:
            os.write(self.terminal, key.encode())
        answered = self.wait_for_answer()
        seconds, worked = time.monotonic() - start, self.processor_seconds() - worked
        self.wait_until_quiet(patience)
        return (seconds, worked) if answered else None

    def end(self):
        os.kill(self.process, signal.SIGTERM)
        os.waitpid(self.process, 0)


def name_of(key):
    names = {UP: "Up", DOWN: "Down", LEFT: "Left", RIGHT: "Right", "\r": "Enter", BACKSPACE: "Backspace"}
    return "%dx%d" % key if isinstance(key, tuple) else names.get(key, key)


def measure(explorer, tasks, rounds):
    slow = 0
    print("%-32s %8s %8s %8s" % ("Key", "median", "slowest", "CPU"))
    for task, before, keys, after in tasks:
        times = []
        for _ in range(rounds):
            for key in before:
                explorer.press(key)
            for key in keys:
                if answer := explorer.press(key, FOR_KEY if times else FOR_VIEW):
                    times.append((*answer, key))
            for key in after:
                explorer.press(key)
        if not times:
            sys.exit("measure-keys: no answer to the keys of '%s'" % task)
        most, worked, key = max(times, key=lambda answer: answer[:2])
        slow += most > LIMIT
        print("%-32s %5.0f ms %5.0f ms %5.0f ms  %s%s" % (
            task, 1000 * statistics.median(answer[0] for answer in times), 1000 * most, 1000 * worked, name_of(key),
            "  slow" if most > LIMIT else ""), flush=True)
    print("%d of %d above %.0f ms" % (slow, len(tasks), 1000 * LIMIT))


only_grid = sys.argv[1:2] == ["--grid"]
if only_grid:
    del sys.argv[1]
if len(sys.argv) < 3:
    sys.exit(__doc__)
running = Explorer(os.path.abspath(sys.argv[1]), sys.argv[2])
try:
    measure(running, GRID_TASKS if only_grid else GRID_TASKS + OTHER_TASKS, int(sys.argv[3]) if sys.argv[3:] else 3)
finally:
    running.end()
