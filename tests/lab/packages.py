"""Installs what clusters need: Debian packages, without starting their services, and files of Maven, pip, Go, conda-forge and npm."""
import contextlib
import glob
import os
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterable, Iterator

from cluster import Cluster

POLICY = '/usr/sbin/policy-rc.d'
ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
JARS = f'{ROOT}/build/packages/jars'        # with a directory for each cluster, because versions differ
MODULES = f'{ROOT}/build/packages/python'
PROGRAMS = f'{ROOT}/build/packages/programs'
CONDA = f'{ROOT}/build/packages/conda'
SCRIPTS = f'{ROOT}/build/packages/scripts'
GET_MICROMAMBA = ('Packages of conda-forge need micromamba, a single program. Get it from '
                  'https://mamba.readthedocs.io, and put it into the PATH of root, such as into '
                  '/usr/local/bin.')
POM = """\
<project><modelVersion>4.0.0</modelVersion><groupId>lab</groupId><artifactId>lab</artifactId><version>1</version>
<packaging>pom</packaging><dependencies>{}</dependencies></project>
"""
DEPENDENCY = '<dependency><groupId>{}</groupId><artifactId>{}</artifactId><version>{}</version></dependency>'

sys.path.append(MODULES)


def jars_of(cluster: type[Cluster]) -> str:
    return f'{JARS}/{cluster.product.lower()}'


def version(package: str) -> str:
    """The installed version as users know it, such as 3.4.23, or an empty text."""
    if re.search('[:/[]', package):         # of Maven, Go, pip or conda-forge
        matches = (re.fullmatch(re.escape(package) + '(?::|@v|==)(.+)', one)
                   for directory in [*glob.glob(f'{JARS}/*'), PROGRAMS, MODULES, CONDA] for one in installed_in(directory))
        return next((match[1] for match in matches if match), '')
    done = subprocess.run(['dpkg-query', '-W', '-f', '${db:Status-Status} ${Version}', package], capture_output=True, text=True)
    status, _, full = done.stdout.partition(' ')
    found = re.match(r'(?:\d+:)?([\d.]+\d)', full)
    return found[1] if status == 'installed' and found else ''


@contextlib.contextmanager
def no_service_starts() -> Iterator[None]:
    """Debian's package scripts ask this file whether they may start a service."""
    saved = POLICY + '.before-lab'
    if os.path.exists(POLICY):
        os.rename(POLICY, saved)
    with open(POLICY, 'w') as policy:
        policy.write('#!/bin/sh\nexit 101\n')
    os.chmod(POLICY, 0o755)
    try:
        yield
    finally:
        os.remove(POLICY)
        if os.path.exists(saved):
            os.rename(saved, POLICY)


def units(packages: list[str]) -> list[str]:
    """The systemd units of packages."""
    listed = subprocess.run(['dpkg', '-L', *packages], capture_output=True, text=True).stdout
    return sorted(set(re.findall(r'/systemd/system/([^/@]+\.(?:service|socket|target|timer))$', listed, re.M)))


def installed() -> set[str]:
    listed = subprocess.run(['dpkg-query', '-W', '-f', '${Package}\n'], capture_output=True, text=True).stdout
    return set(listed.split())


def installed_in(directory: str) -> list[str]:
    """The packages of one of these sources in a directory, as 'remember' wrote them."""
    try:
        with open(f'{directory}/installed') as file:
            return file.read().split()
    except FileNotFoundError:
        return []


def remember(directory: str, wanted: list[str]) -> None:
    with open(f'{directory}/installed', 'w') as file:
        file.write('\n'.join(wanted) + '\n')


def install_jars(jars: list[str], directory: str) -> None:
    """Lets Maven copy packages (GROUP:NAME:VERSION), and what they need, into a directory."""
    shutil.rmtree(directory, ignore_errors=True)
    with tempfile.TemporaryDirectory() as project:
        with open(f'{project}/pom.xml', 'w') as pom:
            pom.write(POM.format(''.join(DEPENDENCY.format(*jar.split(':')) for jar in jars)))
        if subprocess.run(['mvn', '-q', '-B', '-Dstyle.color=never', '-f', f'{project}/pom.xml', 'dependency:copy-dependencies',
                           f'-DoutputDirectory={directory}']).returncode:
            sys.exit('mvn failed, so the lab can\'t run.')
    remember(directory, jars)


def install_modules(modules: list[str]) -> None:
    """Lets pip copy packages (NAME==VERSION) into a directory."""
    shutil.rmtree(MODULES, ignore_errors=True)
    if subprocess.run([sys.executable, '-m', 'pip', 'install', '-q', '--root-user-action=ignore', '--target', MODULES,
                       *modules]).returncode:
        sys.exit('pip failed, so the lab can\'t run.')
    remember(MODULES, modules)


def build_programs(wanted: dict[str, str]) -> None:
    """Lets Go build programs (their names, and MODULE@VERSION)."""
    if not shutil.which('go'):
        sys.exit('The lab needs Go 1.21 or later in PATH, which builds the current versions: https://go.dev/dl')
    os.makedirs(PROGRAMS, exist_ok=True)
    env = {**os.environ, 'CGO_ENABLED': '0'}
    for name, module in wanted.items():
        with tempfile.TemporaryDirectory() as project:
            # 'go install' refuses modules that replace others, as those of etcd do.
            for words in ['mod', 'init', 'lab'], ['get', module], ['build', '-o', f'{PROGRAMS}/{name}', module.split('@')[0]]:
                done = subprocess.run(['go', *words], cwd=project, env=env, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
                if done.returncode:
                    sys.exit(f'{done.stdout}\ngo {words[0]} failed, so the lab can\'t run.')
    built = {module.split('@')[0]: module for module in [*installed_in(PROGRAMS), *wanted.values()]}
    remember(PROGRAMS, sorted(built.values()))


def install_conda(wanted: list[str]) -> None:
    """Lets micromamba install packages (CHANNEL::NAME==VERSION) into a directory.

    Those of other clusters stay.
    """
    by_name = {package.split('==')[0]: package for package in [*installed_in(CONDA), *wanted]}
    wanted = sorted(by_name.values())
    shutil.rmtree(CONDA, ignore_errors=True)
    if subprocess.run(['micromamba', 'create', '-q', '-y', '-p', CONDA, '--override-channels', '-c', 'conda-forge', *wanted],
                      stdout=subprocess.DEVNULL).returncode:
        sys.exit('micromamba failed, so the lab can\'t run.')
    remember(CONDA, wanted)


def install_scripts(wanted: list[str]) -> None:
    """Lets npm, which comes from conda-forge, install packages (NAME@VERSION) into a directory."""
    shutil.rmtree(SCRIPTS, ignore_errors=True)
    if subprocess.run(['npm', 'install', '--silent', '--no-audit', '--no-fund', '--prefix', SCRIPTS, *wanted],
                      env={**os.environ, 'PATH': f'{CONDA}/bin:{os.environ["PATH"]}'}).returncode:
        sys.exit('npm failed, so the lab can\'t run.')
    remember(SCRIPTS, wanted)


def lacks_micromamba(cluster: type[Cluster]) -> bool:
    """Whether the packages of a cluster are missing, and can't be installed."""
    return not set(cluster.conda) <= set(installed_in(CONDA)) and not shutil.which('micromamba')


def install(clusters: Iterable[type[Cluster]], yes: bool) -> None:
    """Installs what is missing, after asking."""
    clusters = list(clusters)
    debian, modules = (sorted({name for cluster in clusters for name in getattr(cluster, kind)}) for kind in ('packages', 'modules'))
    missing = [package for package in debian if not version(package)]
    jars = {jars_of(cluster): cluster.jars for cluster in clusters if installed_in(jars_of(cluster)) != cluster.jars}
    modules = [] if installed_in(MODULES) == modules else modules
    programs = {name: module for cluster in clusters for name, module in cluster.programs.items()
                if module not in installed_in(PROGRAMS)}
    conda = sorted({name for cluster in clusters for name in cluster.conda
                    if name not in installed_in(CONDA)})
    scripts = [name for cluster in clusters for name in cluster.scripts]
    scripts = [] if installed_in(SCRIPTS) == scripts else scripts
    if not any([missing, jars, modules, programs, conda, scripts]):
        return
    if lacking := {cluster.product for cluster in clusters if lacks_micromamba(cluster)}:
        sys.exit(f'The lab can\'t install {", ".join(sorted(lacking))}. {GET_MICROMAMBA}')
    if missing:
        print('The lab needs these Debian packages. No service is started:\n  ' + ' '.join(missing))
    if others := [*sum(jars.values(), []), *modules, *programs.values(), *conda, *scripts]:
        print('The lab needs these packages of Maven, pip, Go, conda-forge and npm, in build/packages:\n  ' + ' '.join(others))
    if not yes:
        if not sys.stdin.isatty():
            sys.exit('Nobody can be asked here. To install them without a question: make lab YES=1')
        if input('Install them? [y/N] ').strip().lower() not in ('y', 'yes'):
            sys.exit('Nothing was installed. To leave a system out, name the others: make lab SYSTEMS="etcd redis"')
    if missing:
        install_debian(missing)
    for directory, wanted in jars.items():
        install_jars(wanted, directory)
    if modules:
        install_modules(modules)
    if programs:
        build_programs(programs)
    if conda:
        install_conda(conda)
    if scripts:
        install_scripts(scripts)


def install_debian(missing: list[str]) -> None:
    before = installed()
    env = {**os.environ, 'DEBIAN_FRONTEND': 'noninteractive'}
    apt = ['apt-get', '-q', '-o', 'DPkg::Lock::Timeout=120']
    with no_service_starts():
        subprocess.run([*apt, 'update'], env=env, stdout=subprocess.DEVNULL)
        if subprocess.run([*apt, 'install', '-y', '--no-install-recommends', *missing], env=env,
                          stdout=subprocess.DEVNULL).returncode:
            sys.exit('apt-get failed, so the lab can\'t run.')
    # Services would also start when the machine boots.
    if (new := units(sorted(installed() - before))) and shutil.which('systemctl'):
        subprocess.run(['systemctl', 'disable', '--quiet', *new], stderr=subprocess.DEVNULL)
