"""Vault, whose servers are sealed after a restart. A single one of three can't start, so it has no drill."""
import packages
from cluster import retry
from drill import PATIENCE, Drill, Operator, install_tool, service
from instructions import Instructions
from systems.vault import Vault

TWO = Drill('two-crashed', service('vault', 3), 'n1', lagging='n2', crashed=True, after='kill n1 n2 n3 then heal n2 n3')


class VaultOperator(Operator):
    cluster_type = Vault
    going_on = 0.0
    drills = [TWO, TWO.but('two-restarted', crashed=False, restarted=True)]

    def set_up(self) -> None:
        install_tool('vault', f'exec {packages.CONDA}/bin/vault "$@"')

    def variables(self, member: str) -> dict[str, str]:
        return dict(self.cluster.variables())

    def follow_start_command(self, text: Instructions) -> None:
        """The key is an argument, because the command only asks for it on a terminal."""
        for member in self.survivors:
            retry(lambda: self.shell(member, f'{text.follow("unseal")} {self.cluster.key}'), PATIENCE, f'{member} is unsealed')
