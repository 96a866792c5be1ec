"""Follows the guide's example that takes machines from an Ansible inventory, with the real ansible-inventory."""
import re
import shutil

from runner.program import TOP, Miss, Program, Skip, check_text


class Guide:
    is_compared = False

    def __init__(self, name: str, why: str, edit: tuple[str, str], status: int, wanted: str) -> None:
        self.name, self.why = f"ansible-guide-{name}", why
        self.edit, self.status, self.wanted = edit, status, wanted

    def check(self, program: Program) -> None:
        if not shutil.which("ansible-inventory") or not shutil.which("jq"):
            raise Skip("it needs ansible-inventory and jq")
        section = (TOP / "docs/import.md").read_text().split("## Take machines from Ansible")[1].split("\n## ")[0]
        blocks = dict(re.findall(r"(?ms)^```(\w+)\n(.*?)^```", section))
        program.write("hosts.ini", blocks["ini"].replace(*self.edit))
        program.write("estate.yaml", blocks["yaml"])
        made = program.spawn(["bash", "-o", "pipefail", "-c", blocks["sh"]])
        if made.status:
            raise Miss(f"the command fails: {made.err}")
        result = program.run("check", "estate.yaml", "--fail-on=warning")
        check_text(result.out + result.err, [self.wanted], [r"error\[FL0"])
        if result.status != self.status:
            raise Miss(f"the exit status is {result.status}")


CASES = [
    Guide("as-written", "Two of three members are on one hypervisor.", ("", ""), 1, "'db' stops if pve1 fails"),
    Guide("moved", "A change of the inventory alone changes the result.", ("db2 hypervisor=pve1", "db2 hypervisor=pve2"), 0, "passed"),
    Guide("without-variables", "Ansible leaves a host without variables out of hostvars. It must have an unknown location.",
          ("db2 hypervisor=pve1\n", "[other]\ndb2\n[fra]\n"), 1, "can't tell whether 'db' survives"),
]
