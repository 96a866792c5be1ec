# What to do if a text is the message of a command that failed. The first sign in it counts, in any case.
redis-password:
  sign: NOAUTH
  cause: "redis-cli needs a password: set REDISCLI_AUTH, which isn't shown to other users, and run it again"
redis-wrong-password:
  sign: WRONGPASS
  cause: "the password for redis-cli is wrong: see REDISCLI_AUTH"
redis-no-cluster:
  sign: cluster support disabled
  cause: "this server is not in a Redis Cluster: with Sentinel, see 'faultline import --how sentinel'"
zookeeper-command:
  sign: is not executed because it is not in the whitelist
  cause: "ZooKeeper refuses this command: 'zkCli.sh -server HOST:2181 config' needs no setting; or add the command to 4lw.commands.whitelist in zoo.cfg"
etcd-endpoints:
  sign: conflicting environment variable
  cause: "etcdctl refuses an option and the environment variable for the same thing: run 'unset ETCDCTL_ENDPOINTS', or omit --endpoints"
etcd-user:
  sign: user name is empty
  cause: "etcd needs a user and a password: add --user, or set ETCDCTL_USER"
etcd-certificate:
  sign: "tls: "
  cause: "the server needs other certificates: add the options of the tool for them, or an address that begins with https://"
patroni-configuration:
  sign: No cluster names were provided
  cause: "patronictl has no configuration: add '-c FILE', such as /etc/patroni/config.yml, or run 'curl http://HOST:8008/cluster'"
mysql-password:
  sign: Access denied for user
  cause: "the user or the password is wrong: put both into ~/.my.cnf, or a file for --defaults-extra-file"
postgres-password:
  sign: password authentication failed
  cause: "the user or the password is wrong: put both into ~/.pgpass"
postgres-no-password:
  sign: fe_sendauth
  cause: "psql needs a password: put it into ~/.pgpass"
kubernetes-login:
  sign: You must be logged in to the server
  cause: "kubectl is not logged in: 'kubectl config get-contexts' lists the clusters that it knows"
kubernetes-forbidden:
  sign: Error from server (Forbidden)
  cause: "this account of Kubernetes has no permission to list these objects"
elasticsearch-password:
  sign: security_exception
  cause: "the server needs a user and a password: add '-u USER' to curl, or -n to read them from ~/.netrc"
elasticsearch-no-master:
  sign: master_not_discovered_exception
  cause: "the cluster has no master now: 'faultline import --how elasticsearch' has a command that works anyway"
opensearch-no-manager:
  sign: cluster_manager_not_discovered_exception
  cause: "the cluster has no manager now: 'faultline import --how elasticsearch' has a command that works anyway"
rabbitmq-password:
  sign: not_authorised
  cause: "the user or the password is wrong, or the user has no tag 'monitoring'"
mongodb-password:
  sign: requires authentication
  cause: "mongosh needs a user and a password: add --username"
cockroach-certificates:
  sign: node is running secure mode
  cause: "cockroach needs certificates: add --certs-dir"
ceph-keyring:
  sign: error calling conf_read_file
  cause: "ceph has no configuration here: run it where /etc/ceph/ceph.conf is, or in 'cephadm shell'"
not-installed:
  sign: command not found
  cause: "the command is not installed where it was run"
refused:
  sign: connection refused
  cause: "the command reached no server: is the address right, and does the server run?"
unknown-host:
  sign: name or service not known
  cause: "the command found no server with this name"
no-permission:
  sign: permission denied
  cause: "the command had no permission"
unauthorized:
  sign: unauthorized
  cause: "the server needs a user and a password, or refuses these"
