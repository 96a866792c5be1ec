"""MariaDB with Galera. The machines have no systemd, so `systemctl` only notes how galera_new_cluster starts the server."""
import glob
import os

from drill import PATIENCE, Drill, Operator, install_tool, service, standard_drills, wait_until
from instructions import Instructions
from systems.galera import Galera

TWO = Drill('two', service('galera', 5), 'n1 n2 n3', lagging='n4')


class GaleraOperator(Operator):
    cluster_type = Galera
    drills = [*standard_drills(Drill('one', service('galera', 3), 'n1 n2'), TWO, 'n5'),
              Drill('arbiter', service('galera', 4, 'arbiter'), 'n1 n2 n3'),
              Drill('start-two', service('galera', 3), 'n1', lagging='n2', crashed=True, after='kill n1 n2 n3 then heal n2 n3'),
              Drill('start-one', service('galera', 3), 'n1 n2', crashed=True, after='kill n1 n2 n3 then heal n3')]

    def set_up(self) -> None:
        install_tool('systemctl', 'cut -d= -f2 /run/mariadb-wsrep-new-cluster')

    def variables(self, member: str) -> dict[str, str]:
        return {'MARIADB_HOME': self.disk(member)}

    def status(self, member: str, text: Instructions, phrase: str) -> str:
        return str(self.cluster.ask(member, text.command(phrase))[0][1])

    def hold_back(self, member: str) -> None:
        self.lock = self.cluster.open(member, PATIENCE)
        self.cluster.query(self.lock, 'FLUSH TABLES WITH READ LOCK')

    def remove(self, member: str, name: str) -> None:
        for path in glob.glob(f'{self.disk(member)}/**/{name}', recursive=True):
            os.remove(path)

    def follow_prepare(self, text: Instructions) -> None:
        if self.drill.unapplied:
            self.cluster.close(self.lock)
        for member in [] if self.drill.crashed else self.survivors:
            wait_until(lambda: self.status(member, text, 'backup lock') == '0', f'{member} applies its queue')

    def follow_freshest(self, text: Instructions) -> None:
        for member in self.survivors:
            self.stop(member)
        self.choose(lambda member: int(self.run(member, text, 'highest number').split(':')[1].split(',')[0]))

    def follow_force(self, text: Instructions) -> None:
        text.follow('stop all survivors')
        for member in self.survivors + self.cluster.arbiters:
            self.stop(member)
            self.remove(member, 'gvwstate.dat')
        self.run(self.chosen, text, 'allow a new cluster', DATA='data')
        self.cluster.start(self.chosen, self.run(self.chosen, text, 'start MariaDB there'))
        self.wait_until_synced(self.chosen, text)
        for member in self.other_survivors():
            self.start(member)
            self.wait_until_synced(member, text)
        for member in self.cluster.arbiters:
            self.start(member)

    follow_start = follow_force

    def wait_until_synced(self, member: str, text: Instructions) -> None:
        wait_until(lambda: self.status(member, text, 'Synced') == 'Synced', f'{member} is synced')

    def follow_rejoin(self, text: Instructions) -> None:
        for member in self.old:
            text.follow('delete grastate.dat and gvwstate.dat')
            self.remove(member, 'grastate.dat')
            self.remove(member, 'gvwstate.dat')
            self.start(member)
            self.wait_until_synced(member, text)
