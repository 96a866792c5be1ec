"""Follows the guide's example that takes machines and groups from an Ansible inventory, with the real ansible-inventory."""
import re
import shlex
import shutil

import yaml

from runner.program import TOP, Miss, Program, Skip, check_text

VAULT = "!vault |\n  $ANSIBLE_VAULT;1.1;AES256\n  62313365396662343061393464336163383764373764613633653634306231386433626436623361\n"
ETCD = "[etcd]\ndb1\ndb2\ndb3\n"
RENAMED = "faultline: 1\ntopology: {from: machines.csv}\nservices: {etcd: {replicas: {from: {file: groups.csv, service: etcd_nodes}}}}\n"


def write_files_of_guide(program, edit=("", "")):
    if not shutil.which("ansible-inventory") or not shutil.which("jq"):
        raise Skip("it needs ansible-inventory and jq")
    section = (TOP / "docs/import.md").read_text().split("## Take machines from Ansible")[1].split("\n## ")[0]
    for text in re.findall(r"(?ms)^```\w*\n(.*?)^```", section):
        name = re.search(r"(?m)^# (\S+)$", text)[1]
        program.write(name, text.replace(*edit) if name == "hosts.ini" else text)


def must_run(program, script):
    result = program.spawn(["sh", "-ec", script])
    if result.status:
        raise Miss(f"'{script}' fails: {result.out}{result.err}")


def expect(result, status, wanted):
    check_text(result.out + result.err, [wanted], [r"error\[FL0"])
    if result.status != status:
        raise Miss(f"the exit status is {result.status}")


class Guide:
    is_compared = False

    def __init__(self, name, why, status, wanted, edit=("", ""), files=None, command="check estate.yaml"):
        self.name, self.why = f"ansible-guide-{name}", why
        self.edit, self.status, self.wanted, self.files, self.command = edit, status, wanted, files or {}, command

    def check(self, program: Program) -> None:
        write_files_of_guide(program, self.edit)
        for name, text in self.files.items():
            program.write(name, text)
        must_run(program, "sh tables.sh")
        expect(program.run(*shlex.split(self.command)), self.status, self.wanted)


class EditedGroup:
    is_compared = False
    name = "ansible-guide-hook-refuses-edit-of-group"
    why = "The commit changes only hosts.ini, so the guide's hook has to write the tables before ours can see it."

    def check(self, program: Program) -> None:
        write_files_of_guide(program)
        must_run(program, "sh tables.sh; git init -q; git add -A; git -c user.name=a -c user.email=a@example.org commit -qm first")
        write_files_of_guide(program, (ETCD, ETCD.replace("db3", "web1")))
        must_run(program, "git add hosts.ini")
        hook = yaml.safe_load(program.spawn(["cat", ".pre-commit-config.yaml"]).out)["repos"][0]["hooks"][0]
        must_run(program, hook["entry"])
        for command, said in (["check"], "stops if pve1 fails"), (["diff", "--git", "HEAD"], r"etcd +if one hypervisor \(pve1\) fails .* DOWN"):
            expect(program.run(*command, "--", variables={"PRE_COMMIT": "1"}), 1, said)


class BrokenInventory:
    is_compared = False
    name = "ansible-guide-broken-inventory"
    why = "ansible-inventory only warns about a file that it can't parse, and prints an empty inventory."
    allows_silence = True  # only the guide's script runs

    def check(self, program: Program) -> None:
        write_files_of_guide(program, ("[etcd]", "[etcd"))
        program.write("groups.csv", "kept")
        if not program.spawn(["sh", "tables.sh"]).status or program.spawn(["cat", "groups.csv"]).out != "kept":
            raise Miss("the script must fail, and keep the tables")


CASES = [
    Guide("as-written", "The members are on three hypervisors.", 0, "passed"),
    Guide("moved", "A change of the inventory alone changes the result.", 1, "'etcd' stops if pve1 fails",
          ("db2 hypervisor=pve2", "db2 hypervisor=pve1")),
    Guide("without-variables", "Ansible leaves a host without variables out of hostvars. It must have an unknown location.",
          1, "can't tell whether 'etcd' survives", ("db3 hypervisor=pve3\n", "[other]\ndb3\n[fra]\n")),
    Guide("other-group", "The guide says that 'can' names it.", 0, "It runs postgres", command="can estate.yaml drain db4"),
    Guide("child-groups", "A group has the hosts of its children.", 1, "'etcd' stops if pve1 fails",
          (ETCD, "[etcd:children]\nold\nnew\n[old]\ndb1\ndb2\n[new]\nweb1\n")),
    Guide("encrypted", "An encrypted location is unknown, and an unsafe one is plain text.", 1, "can't tell whether 'etcd' survives",
          files={"host_vars/db3.yml": f"hypervisor: {VAULT}", "host_vars/db1.yml": f"hypervisor: !unsafe pve1\npassword: {VAULT}"}),
    Guide("listed-hypervisors", "A hypervisor is a domain, and not also a machine with the same name.", 0, "if pve1 fails",
          (ETCD, ETCD + "[hypervisors]\npve1\npve2.example.org\n"), command="whatif estate.yaml kill pve1"),
    Guide("bare-metal", "A host that is its own hypervisor stays a machine.", 0, "passed",
          ("db3 hypervisor=pve3", "db3 hypervisor=db3")),
    Guide("member-is-hypervisor", "It is listed by its full name, and fails with the machines that it runs.", 1, "'etcd' stops if pve2 fails",
          (ETCD, ETCD.replace("db3", "pve2.example.org"))),
    Guide("roles-of-other-groups", "No service imports these groups, so their variables can mean anything.", 0, "passed",
          (ETCD, ETCD + "[mon]\nweb1 mon_role=prometheus\n[logs]\nweb2 logs_role=\"['a', 'b']\"\n")),
    Guide("role-of-longer-group", "The variable is named after the product, and the group after its nodes.", 0, r"witness +1",
          (ETCD, ETCD.replace("etcd", "etcd_nodes").replace("db3", "db3 etcd_role=witness")), {"e.yaml": RENAMED}, "sql e.yaml 'SELECT role, count(*) FROM replicas GROUP BY role'"),
    EditedGroup(),
    BrokenInventory(),
]
