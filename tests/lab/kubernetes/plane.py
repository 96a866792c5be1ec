"""Starts a control plane without kubelets. It needs a network namespace of its own."""
import json
import secrets
import subprocess
import time

from kubernetes.api import PORT, Api, Object
from kubernetes.steering import STEERING_PORT

DISK = '/mnt'       # in memory, and private
KUBECONFIG = f'{DISK}/kubeconfig'
CONTROLLERS = ('deployment', 'replicaset', 'statefulset', 'daemonset', 'job', 'disruption',
               'nodelifecycle', 'taint-eviction-controller', 'persistentvolume-binder',
               'resourcequota')
ETCD = """etcd --data-dir etcd --unsafe-no-fsync --listen-client-urls http://127.0.0.1:2379
    --advertise-client-urls http://127.0.0.1:2379 --listen-peer-urls http://127.0.0.1:2380"""
# Pods tolerate a failed node for 1 s instead of 300 s.
API_SERVER = f"""kube-apiserver --etcd-servers http://127.0.0.1:2379 --secure-port {PORT}
    --bind-address 127.0.0.1 --advertise-address 127.0.0.1 --endpoint-reconciler-type none
    --tls-cert-file server.crt --tls-private-key-file server.key --token-auth-file tokens.csv
    --service-cluster-ip-range 10.0.0.0/16 --service-account-issuer lab
    --service-account-key-file server.key --service-account-signing-key-file server.key
    --disable-admission-plugins ServiceAccount,TaintNodesByCondition,StorageObjectInUseProtection
    --enable-priority-and-fairness=false --authorization-mode RBAC
    --default-unreachable-toleration-seconds 1 --default-not-ready-toleration-seconds 1"""
SCHEDULER = 'kube-scheduler --config scheduler.json --secure-port 0'
# The long grace periods replace the heartbeats of kubelets.
CONTROLLER_MANAGER = f"""kube-controller-manager --kubeconfig {KUBECONFIG} --leader-elect=false
    --secure-port 0 --controllers {','.join(CONTROLLERS)} --kube-api-qps 1000 --kube-api-burst 1000
    --node-monitor-grace-period 24h --node-startup-grace-period 24h --node-monitor-period 200ms
    --node-eviction-rate 100 --secondary-node-eviction-rate 100 --large-cluster-size-threshold 0"""
CERTIFICATE = """openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=lab
    -addext subjectAltName=IP:127.0.0.1 -keyout server.key -out server.crt"""


def write(name: str, content: str | Object) -> None:
    with open(f'{DISK}/{name}', 'w') as file:
        file.write(content if isinstance(content, str) else json.dumps(content))


def configure(token: str) -> None:
    subprocess.run(CERTIFICATE.split(), cwd=DISK, check=True, capture_output=True)
    write('tokens.csv', f'{token},admin,1,system:masters\n')
    write('kubeconfig', {
        'apiVersion': 'v1', 'kind': 'Config', 'current-context': 'lab',
        'clusters': [{'name': 'lab', 'cluster': {'server': f'https://127.0.0.1:{PORT}',
                                                 'certificate-authority': f'{DISK}/server.crt'}}],
        'users': [{'name': 'lab', 'user': {'token': token}}],
        'contexts': [{'name': 'lab', 'context': {'cluster': 'lab', 'user': 'lab'}}]})
    write('scheduler.json', {
        'apiVersion': 'kubescheduler.config.k8s.io/v1', 'kind': 'KubeSchedulerConfiguration',
        'clientConnection': {'kubeconfig': KUBECONFIG, 'qps': 1000, 'burst': 1000},
        'leaderElection': {'leaderElect': False},
        'podInitialBackoffSeconds': 1, 'podMaxBackoffSeconds': 1,
        'extenders': [{'urlPrefix': f'http://127.0.0.1:{STEERING_PORT}', 'filterVerb': 'filter',
                       'nodeCacheCapable': True}]})


def enter_namespaces() -> None:
    links = json.loads(subprocess.check_output(['ip', '-json', 'link']))
    if any('UP' in link['flags'] for link in links):
        raise SystemExit('The control plane needs a network namespace of its own: use lab.py')
    for command in 'mount --make-rprivate /', f'mount -t tmpfs lab {DISK}', 'ip link set lo up':
        subprocess.run(command.split(), check=True)


def launch(command: str, logs: str) -> None:
    words = command.split()
    with open(f'{logs}/{words[0]}.log', 'w') as log:
        subprocess.Popen(words, cwd=DISK, stdout=log, stderr=log)


def wait_for_server(api: Api) -> None:
    deadline = time.monotonic() + 180
    while not api.is_ready():
        if time.monotonic() > deadline:
            raise TimeoutError('the API server did not start')
        time.sleep(0.3)


def start(logs: str) -> Api:
    """The programs end with the first process of the namespace."""
    token = secrets.token_hex(16)
    enter_namespaces()
    configure(token)
    launch(ETCD, logs)
    launch(API_SERVER, logs)
    api = Api(f'{DISK}/server.crt', token)
    wait_for_server(api)
    launch(SCHEDULER, logs)
    launch(CONTROLLER_MANAGER, logs)
    api.watch_all()
    return api
