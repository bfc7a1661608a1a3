#!/usr/bin/python3
"""Tests the message queue as its users see it. It shows symptoms, and no causes. Run it on controller1."""
import configparser
import json
import socket
import subprocess
import sys
from urllib.parse import quote

import pika

CONTROLLERS = ['controller1', 'controller2', 'controller3']
CLUSTER_ADDRESSES = ['{{controller1Cluster}}', '{{controller2Cluster}}', '{{controller3Cluster}}']
SERVICES = ['nova', 'cinder', 'neutron', 'ceilometer']
LOGIN = 'openstack:{{messagePassword}}'

results = []


def report(is_right, text):
    print('true  ' if is_right else 'FALSE ', text, flush=True)
    results.append(is_right)


def connect(broker, virtual_host='/'):
    """A broker has the form USER:PASSWORD@HOST:PORT."""
    url = f'amqp://{broker}/{quote(virtual_host, safe="")}?socket_timeout=1&stack_timeout=5'
    return pika.BlockingConnection(pika.URLParameters(url))


def find_error(broker, virtual_host='/'):
    """Logs in, and declares a queue for replies, as each service does when it starts."""
    try:
        with connect(broker, virtual_host) as connection:
            connection.channel().queue_declare('', exclusive=True)
    except Exception as error:
        return repr(error)[:200]
    return None


def can_use(broker, virtual_host='/'):
    return find_error(broker, virtual_host) is None


def read_brokers(name, service):
    """Returns the brokers and the virtual host of a service on a controller, or None if it has no file there."""
    done = subprocess.run(['ssh', name, 'cat', f'/etc/{service}/{service}.conf'], capture_output=True, text=True)
    if done.returncode != 0:
        return None
    settings = configparser.RawConfigParser(strict=False)
    try:
        settings.read_string(done.stdout)
    except configparser.Error:
        return [], '/'
    url = settings.defaults().get('transport_url', 'rabbit://localhost/')
    brokers, _, virtual_host = url.removeprefix('rabbit://').partition('/')
    return brokers.split(','), virtual_host or '/'


def test_brokers():
    for name in CONTROLLERS:
        error = find_error(f'{LOGIN}@{name}')
        report(not error, f'a service can work with the broker on {name}' + (f' ({error})' if error else ''))


def test_services():
    for name in CONTROLLERS:
        found = {service: read_brokers(name, service) for service in SERVICES}
        failing = [service for service, (brokers, virtual_host) in ((s, f) for s, f in found.items() if f)
                   if not brokers or not all(can_use(broker, virtual_host) for broker in brokers)]
        report(not failing, f'no service on {name} gets errors (found: {", ".join(failing) or "none"})')


def test_without_one():
    for name in CONTROLLERS:
        brokers, virtual_host = read_brokers('controller1', 'nova')
        others = [broker for broker in brokers if f'@{name}' not in broker]
        report(any(can_use(broker, virtual_host) for broker in others), f'nova would still find a broker without {name}')


def test_notifications():
    with connect(f'{LOGIN}@controller1') as connection:
        channel = connection.channel()
        channel.confirm_delivery()
        try:
            channel.basic_publish('', 'notifications.info', 'nightly test', pika.BasicProperties(expiration='1000'), True)
            report(True, 'a notification is stored')
        except pika.exceptions.UnroutableError:
            report(False, 'a notification is stored (it came back undelivered)')


def test_maintenance():
    listed = subprocess.check_output('rabbitmqctl -q list_queues name durable pid members --formatter json'.split())
    queues = [queue for queue in json.loads(listed) if queue['durable']]
    for name in CONTROLLERS:
        def survives(queue):
            members = queue['members'] or [queue['pid']]
            return 2 * sum(f'@{name}' not in member for member in members) > len(members)
        lost = [queue['name'] for queue in queues if not survives(queue)]
        report(not lost, f'no queue would stop without {name} (found: {", ".join(lost) or "none"})')


def test_exposure():
    for address in CLUSTER_ADDRESSES:
        with socket.socket() as connection:
            report(connection.connect_ex((address, 5672)) != 0, f'{address} on the cluster network serves no clients')
    for name in CONTROLLERS[1:]:
        report(not can_use(f'guest:guest@{name}'), f'{name} refuses the passwords that everybody knows')


TESTS = {
    'brokers': test_brokers,
    'services': test_services,
    'without-one': test_without_one,
    'notifications': test_notifications,
    'maintenance': test_maintenance,
    'exposure': test_exposure,
}

if len(sys.argv) != 2 or sys.argv[1] not in TESTS:
    sys.exit(f'Usage: {sys.argv[0]} {"|".join(TESTS)}')
TESTS[sys.argv[1]]()
sys.exit(0 if all(results) else 1)
