"""Machines for the lab: network namespaces that are connected by a bridge.

Everything here runs in the private network, process and mount namespaces of one played scenario, so nothing outside can
be reached, and everything ends with the first process.
"""
import contextlib
import os
import signal
import subprocess
import time

DISK = '/mnt'           # in memory, and private: a member's data outlives its processes
THROTTLED = '100bit'    # a second


def run(*command: str) -> str:
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout


def prefer(process: int | str = 'self') -> None:
    """Other programs on the machine must not make a cluster slow. Linux shares the time among sessions first, then by priority."""
    try:
        with open(f'/proc/{process}/autogroup', 'w') as group:
            group.write('-10')
    except OSError:
        pass            # it has ended, or the kernel doesn't group sessions


def enter() -> None:
    """Prepares the namespaces of this process. Call once, before any machine is made."""
    run('mount', '--make-rprivate', '/')
    run('mount', '-t', 'tmpfs', 'lab', DISK)
    run('mount', '-t', 'tmpfs', 'lab', '/run')
    os.mkdir('/run/netns')
    run('ip', 'link', 'set', 'lo', 'up')
    run('ip', 'link', 'add', 'lab', 'type', 'bridge')
    run('ip', 'address', 'add', '10.0.0.254/24', 'dev', 'lab')
    run('ip', 'link', 'set', 'lab', 'up')


def write_hosts(names: list[str]) -> None:
    """Lets programs find machines by name. Machine number i has the address 10.0.0.i."""
    with open('/run/hosts', 'w') as hosts:
        hosts.write('127.0.0.1 localhost\n')
        hosts.writelines(f'10.0.0.{i} {name}\n' for i, name in enumerate(names, 1))
    run('mount', '--bind', '/run/hosts', '/etc/hosts')


class Machine:
    def __init__(self, name: str, number: int, logs: str) -> None:
        self.name = name
        self.address = f'10.0.0.{number}'
        self.disk = f'{DISK}/{name}'
        self.log = f'{logs}/{name}.log'
        self.started: list[subprocess.Popen[bytes]] = []
        self.is_on = True
        self.is_frozen = False
        self.cuts: set[str] = set()     # machines that this one doesn't hear, or hardly
        self.throttled: set[str] = set()   # addresses of those with a slow link
        self.make_disk()
        run('ip', 'netns', 'add', name)
        run('ip', 'link', 'add', name, 'type', 'veth', 'peer', 'name', 'eth0', 'netns', name)
        run('ip', 'link', 'set', name, 'master', 'lab', 'up')
        for words in (f'address add {self.address}/24 dev eth0', 'link set eth0 up', 'link set lo up',
                      # Rules that drop packets must come before those that deliver them.
                      'rule add pref 100 lookup local', 'rule del pref 0'):
            run('ip', '-n', name, *words.split())
        run('ip', 'netns', 'exec', name, 'sh', '-c', 'echo 0 >/proc/sys/net/ipv4/ip_early_demux')

    def make_disk(self) -> None:
        os.mkdir(self.disk)
        os.chmod(self.disk, 0o777)      # programs run as different users

    def command(self, *command: str, user: str = 'root') -> list[str]:
        """The command that runs a program on this machine."""
        script = 'hostname "$1" && user=$2 && shift 2 && exec setpriv --reuid "$user" --regid "$user" --init-groups "$@"'
        return ['nsenter', f'--net=/run/netns/{self.name}', 'unshare', '--uts', 'sh', '-c', script, 'sh', self.name, user,
                *command]

    def start(self, *command: str, user: str = 'root', env: dict[str, str] | None = None) -> None:
        """Starts a program that keeps running."""
        with open(self.log, 'ab') as log:
            self.started.append(subprocess.Popen(
                self.command(*command, user=user), stdin=subprocess.DEVNULL, stdout=log, stderr=log, cwd=self.disk,
                env={**os.environ, **(env or {})}, start_new_session=True))
        prefer(self.started[-1].pid)

    def run(self, *command: str, user: str = 'root', env: dict[str, str] | None = None, timeout: float = 60) -> str:
        """Runs a program to its end, and returns its output."""
        done = subprocess.run(self.command(*command, user=user), capture_output=True, text=True, cwd=self.disk,
                              env={**os.environ, **(env or {})}, timeout=timeout)
        if done.returncode:
            raise RuntimeError(f'{(done.stdout + done.stderr).strip()[-300:]} ({command[0]})')
        return done.stdout

    def processes(self) -> list[int]:
        return [int(pid) for pid in run('ip', 'netns', 'pids', self.name).split()]

    def end(self) -> None:
        """Ends all programs at once."""
        while pids := self.processes():
            for pid in pids:
                try:
                    os.kill(pid, signal.SIGKILL)
                except ProcessLookupError:
                    pass
            for process in self.started:
                process.poll()
            time.sleep(0.01)
        self.started.clear()

    def turn_off(self) -> None:
        """Like a loss of power: the others hear nothing, not even that connections end."""
        run('ip', 'link', 'set', self.name, 'down')
        self.end()
        self.is_on = False

    def turn_on(self) -> None:
        run('ip', 'link', 'set', self.name, 'up')
        self.is_on = True

    def freeze(self, on: bool = True) -> None:
        """Stops all programs, while the kernel still accepts connections."""
        self.is_frozen = on
        for pid in self.processes():
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, signal.SIGSTOP if on else signal.SIGCONT)

    def limit_input(self, ports: list[int], rate: str) -> None:
        """Slows what other members send from or to these ports. Clients and operators have higher addresses."""
        device = f'dev {self.name}'
        for words in (f'qdisc add {device} root handle 1: htb default 1', f'class add {device} parent 1: classid 1:1 htb rate 10gbit',
                      f'class add {device} parent 1: classid 1:2 htb rate {rate}',
                      *(f'filter add {device} parent 1: protocol ip u32 match ip src 10.0.0.0/25 match ip {end} {port} 0xffff flowid 1:2'
                        for port in ports for end in ('sport', 'dport'))):
            run('tc', *words.split())

    def lift_limit(self) -> None:
        run('tc', 'qdisc', 'del', 'dev', self.name, 'root')

    def ask_to_end(self, seconds: float = 60) -> None:
        """Asks the started programs to end, the last one first, and waits for them."""
        for process in reversed(self.started):
            process.terminate()
            try:
                process.wait(seconds)
            except subprocess.TimeoutExpired:
                print(f'{self.name} did not stop within {seconds:g} s', flush=True)

    def throttle(self, other: 'Machine', _on: bool = True) -> None:
        """Sends only THROTTLED to the other machine, which falls behind."""
        if self.throttled:
            run('tc', '-n', self.name, 'qdisc', 'del', 'dev', 'eth0', 'root')
        self.cuts ^= {other.name}
        self.throttled ^= {other.address}
        if not self.throttled:
            return
        for words in ('qdisc add dev eth0 root handle 1: htb default 1', 'class add dev eth0 parent 1: classid 1:1 htb rate 10gbit',
                      f'class add dev eth0 parent 1: classid 1:2 htb rate {THROTTLED}',
                      *(f'filter add dev eth0 parent 1: protocol ip u32 match ip dst {address}/32 flowid 1:2' for address in self.throttled)):
            run('tc', '-n', self.name, *words.split())

    def hold_back(self, others: list['Machine'], on: bool = True) -> None:
        """Drops what the others send for a moment, independently of cuts. TCP sends it again if they are still up."""
        for other in others:
            run('ip', '-n', self.name, 'rule', 'add' if on else 'del', 'pref', '6', 'from', other.address, 'iif', 'eth0',
                'blackhole')

    def forget_unsent_data(self) -> None:
        """From now on, the kernel soon gives up what killed programs haven't delivered, instead of sending it after `heal`."""
        run('ip', 'netns', 'exec', self.name, 'sh', '-c', 'echo 1 >/proc/sys/net/ipv4/tcp_orphan_retries')

    def cut(self, other: 'Machine', on: bool = True) -> None:
        """Drops what the other machine sends to this one."""
        self.cuts ^= {other.name}
        run('ip', '-n', self.name, 'rule', 'add' if on else 'del', 'pref', '5', 'from', other.address, 'iif', 'eth0',
            'blackhole')
