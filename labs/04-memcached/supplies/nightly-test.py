#!/usr/bin/python3
"""Tests the cache as its users see it. It shows symptoms, and no causes. Run it on controller1."""
import contextlib
import os
import resource
import socket
import subprocess
import sys
import time
import uuid

import memcache

CONTROLLERS = ['controller1', 'controller2', 'controller3']
CLUSTER_ADDRESSES = ['{{controller1Cluster}}', '{{controller2Cluster}}', '{{controller3Cluster}}']
KEYS = 60

results = []


def report(is_right, text):
    print('true  ' if is_right else 'FALSE ', text, flush=True)
    results.append(is_right)


def open_client(section):
    """Returns one of the two cache clients of /etc/nova/nova.conf."""
    from oslo_cache import core
    from oslo_config import cfg
    conf = cfg.ConfigOpts()
    core.configure(conf)
    # keystonemiddleware is not installed, so these are its options, with its defaults.
    conf.register_opts([cfg.ListOpt('memcached_servers', default=[]),
                        cfg.IntOpt('memcache_pool_socket_timeout', default=3),
                        cfg.IntOpt('memcache_pool_dead_retry', default=300)], 'keystone_authtoken')
    conf([], project='nova')
    if section == 'cache':
        return core.configure_cache_region(conf, core.create_region())
    own = conf.keystone_authtoken
    return memcache.Client(own.memcached_servers, socket_timeout=own.memcache_pool_socket_timeout,
                           dead_retry=own.memcache_pool_dead_retry)


def use_client(section, action, prefix):
    """Runs on any controller. It prints how many of the keys the client finds."""
    client = open_client(section)
    keys = [f'{prefix}-{number}' for number in range(KEYS)]
    for key in keys if action == 'store' else []:
        client.set(key, 'valid')
    print(sum(client.get(key) == 'valid' for key in keys))


def run_client(name, *arguments):
    """Returns the number of found keys, or None if the client ends with an error."""
    done = subprocess.run(['ssh', name, __file__, 'client', *arguments], capture_output=True, text=True)
    if done.returncode != 0:
        print(f'{name} logs:', *done.stderr.strip().splitlines()[-1:])
    return int(done.stdout) if done.returncode == 0 else None


def answers(address, kind=socket.SOCK_STREAM):
    frame = b'\0\1\0\0\0\1\0\0' if kind == socket.SOCK_DGRAM else b''
    with contextlib.suppress(OSError), socket.socket(type=kind) as connection:
        connection.settimeout(1)
        connection.connect((address, 11211))
        connection.send(frame + b'version\r\n')
        return b'VERSION' in connection.recv(99)
    return False


def test_servers():
    for name in CONTROLLERS:
        report(answers(name), f'the cache server on {name} answers')


def test_exposure():
    for name, address in zip(CONTROLLERS, CLUSTER_ADDRESSES):
        is_open = answers(address) or answers(name, socket.SOCK_DGRAM)
        report(not is_open, f'{name} answers only over TCP on the management network')


def test_capacity():
    for name in CONTROLLERS:
        server = memcache.Client([f'{name}:11211'])
        keys = [f'nightly-{number}' for number in range(720)]
        for key in keys:
            server.set(key, bytes(100_000), time=60)
        kept = sum(bool(server.touch(key, 1)) for key in keys)
        report(kept == len(keys), f'{name} keeps 72 MB of new values (it has {kept} of {len(keys)})')


def test_connections():
    resource.setrlimit(resource.RLIMIT_NOFILE, (2000, 2000))
    for name in CONTROLLERS:
        with contextlib.ExitStack() as stack:
            for _ in range(1200):
                stack.enter_context(socket.create_connection((name, 11211)))
            report(answers(name), f'{name} serves a new client while 1200 others are connected')


def test_start():
    for name in CONTROLLERS:
        report(run_client(name, 'cache', 'read', 'none') is not None, f'a service on {name} starts its cache client')


def test_sharing(section):
    prefix = uuid.uuid4().hex
    run_client('controller1', section, 'store', prefix)
    for name in CONTROLLERS:
        found = run_client(name, section, 'read', prefix) or 0
        report(found == KEYS, f'{name} finds the values that controller1 has stored (it finds {found} of {KEYS})')


def test_silent_server():
    """The packet filter drops only the packets of this process's group, so the services notice nothing."""
    rule = 'meta skgid 64999 ip daddr {{controller3}} tcp dport 11211 drop'
    table = 'table ip nightly {\nchain out {\ntype filter hook output priority 0\n' + rule + '\n}\n}\n'
    clients = {section: open_client(section) for section in ['cache', 'keystone_authtoken']}
    subprocess.run(['nft', '-f', '-'], input=table, text=True, check=True)
    try:
        os.setegid(64999)
        for section, client in clients.items():
            began = time.monotonic()
            try:
                for number in range(KEYS):
                    client.get(f'nightly-{number}')
                seconds = time.monotonic() - began
                report(seconds < 1.9, f'the client of [{section}] stays fast while one server is silent ({seconds:.1f} s)')
            except OSError:
                report(False, f'the client of [{section}] gets no error while one server is silent')
    finally:
        subprocess.run(['nft', 'delete table ip nightly'])


TESTS = {
    'servers': test_servers,
    'exposure': test_exposure,
    'capacity': test_capacity,
    'connections': test_connections,
    'start': test_start,
    'results': lambda: test_sharing('cache'),
    'tokens': lambda: test_sharing('keystone_authtoken'),
    'silent-server': test_silent_server,
}

if sys.argv[1:2] == ['client']:
    use_client(*sys.argv[2:])
elif len(sys.argv) == 2 and sys.argv[1] in TESTS:
    TESTS[sys.argv[1]]()
    sys.exit(0 if all(results) else 1)
else:
    sys.exit(f'Usage: {sys.argv[0]} {"|".join(TESTS)}')
