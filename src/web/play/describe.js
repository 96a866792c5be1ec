/* describe - writes a placement from "3 zones, 2 machines each, Kafka, 3 copies". */

const SHARDED = /kafka|redpanda|ceph|cassandra|scylla|elasticsearch|opensearch|hdfs|cockroach|tikv|yuga|redis-cluster/;

/* Returns the usual settings that go with a number of copies. Without them, `check` has doubts. */
const usualSettings = (system, copies) => ({
  kafka: copies > 2 ? ['min.insync.replicas: 2'] : [],
  'nats-jetstream': [`num_replicas: ${copies}`],
})[system] ?? [];

/* Copies are in one zone after the other, as these systems place them if they know the zones. */
function describePlacement(zones, machines, system, copies) {
  const zoneNames = Array.from({ length: zones }, (_, i) => String.fromCharCode(65 + i));
  const nameOf = (zone, machine) => `${zoneNames[zone].toLowerCase()}-${machine + 1}`;
  const shards = SHARDED.test(system) ? zones * machines : 1;
  const list = (shard) => Array.from({ length: copies }, (_, copy) => {
    const at = shard + copy;
    return nameOf(at % zones, (Math.floor(shard / zones) + Math.floor(copy / zones)) % machines);
  }).join(', ');
  return [
    'faultline: 1',
    `title: ${countOf(zones, 'zone')} with ${countOf(machines, 'machine')}${zones > 1 ? ' each' : ''}`,
    'levels: [zone, machine]',
    'topology:',
    ...zoneNames.map((name, zone) =>
      `  ${name}: [${Array.from({ length: machines }, (_, machine) => nameOf(zone, machine)).join(', ')}]`),
    'services:',
    `  ${system}:`,
    `    system: ${system}`,
    ...usualSettings(system, copies).map((line) => '    ' + line),
    '    survive: [zone]',
    ...shards === 1 ? [`    replicas: [${list(0)}]`] :
      ['    shards:', ...Array.from({ length: shards }, (_, i) => `      ${system}-${i}: [${list(i)}]`)],
    '',
  ].join('\n');
}

/* The export shows which setup of these products runs, but the form has to name the one that it writes. */
const SETUPS = {
  'postgres-streaming': 'PostgreSQL, manual failover',
  'rabbitmq-quorum': 'RabbitMQ quorum queues',
  'redis-cluster': 'Redis Cluster',
};

/* Kubernetes could be its control plane or any workload, so no single system stands for it. */
function offerDescriptions(kinds) {
  element('system').append(...kinds.filter(({ name, system }) => system && name !== 'kubernetes')
    .map(({ title, system }) => new Option(SETUPS[system] ?? title, system)));
}

const NUMBERS = ['zones', 'machines', 'copies'];

/* Returns the field whose number can't be used, and why. */
function findWrongNumber([zones, machines, copies]) {
  const field = NUMBERS.map(element).find((one) => !one.checkValidity());
  if (field)
    return [field, `the number of ${field.id} must be a whole number from ${field.min} to ${field.max}.`];
  if (copies > zones * machines)
    return [element('copies'), `${copies} copies need ${copies} machines, but there are only ${zones * machines}.`];
  return [];
}

/* The words beside the numbers follow them: "1 zone". */
function followNumbers() {
  for (const word of element('describe').querySelectorAll('[data-one]'))
    word.textContent = word.dataset[word.previousElementSibling.valueAsNumber === 1 ? 'one' : 'many'];
}
element('describe').oninput = followNumbers;

element('describe').onsubmit = (event) => {
  const numbers = NUMBERS.map((id) => element(id).valueAsNumber), [zones, machines, copies] = numbers;
  const [field, why] = findWrongNumber(numbers);
  event.preventDefault();
  if (field) {
    showProblem('This can’t be shown', [why]);
    field.focus();
    return;
  }
  showOwn({ text: describePlacement(zones, machines, element('system').value, copies) });
};
