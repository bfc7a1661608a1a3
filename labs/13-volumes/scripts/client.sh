#!/bin/bash
# Writes the client of the experiments. It uses only the public API, and names its volumes quorate-….
install -m 700 /dev/stdin /run/quorate-volumes <<'PY'
#!/usr/bin/python3
import contextlib
import datetime
import json
import sys
import threading
import time
import urllib.request
import uuid

ACCEPTED = '/run/quorate-volumes.accepted'


def send(method, url, body=None, token=''):
    headers = {'Content-Type': 'application/json', 'X-Auth-Token': token}
    data = body and json.dumps(body).encode()
    with urllib.request.urlopen(urllib.request.Request(url, data, headers, method=method), timeout=20) as answer:
        return answer.headers, json.loads(answer.read() or '{}')


def log_in():
    domain = {'id': 'default'}
    user = {'name': 'admin', 'domain': domain, 'password': '{{adminPassword}}'}
    identity = {'methods': ['password'], 'password': {'user': user} }
    scope = {'project': {'name': 'admin', 'domain': domain} }
    headers, body = send('POST', 'http://{{vip}}:5000/v3/auth/tokens', {'auth': {'identity': identity, 'scope': scope} })
    for service in body['token']['catalog']:
        for endpoint in service['endpoints']:
            if service['type'] in ('block-storage', 'volumev3') and endpoint['interface'] == 'public':
                url, token = endpoint['url'].rstrip('/'), headers['X-Subject-Token']
                return lambda method, path, body=None: send(method, url + path, body, token)[1]
    sys.exit('the catalogue has no public endpoint for volumes')


def list_own():
    return [volume for volume in api('GET', '/volumes/detail')['volumes'] if (volume['name'] or '').startswith('quorate-')]


def order():
    name = f'quorate-{uuid.uuid4().hex[:8]}'
    api('POST', '/volumes', {'volume': {'name': name, 'size': 1} })
    return name


def seconds(volume, key):
    return datetime.datetime.fromisoformat(volume[key] + '+00:00').timestamp()


def wait_until(limit, is_done):
    end = time.monotonic() + limit
    while not is_done(volumes := list_own()) and time.monotonic() < end:
        time.sleep(1)
    return volumes


def create(count):
    for _ in range(int(count)):
        order()
    for volume in wait_until(40, lambda volumes: all(volume['status'] != 'creating' for volume in volumes)):
        if volume['status'] != 'available':
            sys.exit(f"a volume is in the state {volume['status']}. Look for {volume['id']} in /var/log/cinder/ on each controller")


def clean():
    for volume in list_own():
        if volume['status'] != 'available':
            api('POST', f"/volumes/{volume['id']}/action", {'os-reset_status': {'status': 'error'} })
        api('DELETE', f"/volumes/{volume['id']}")
    if wait_until(30, lambda volumes: not volumes):
        sys.exit('no worker deletes the volumes of this experiment')


def delete_locked():
    from tooz import coordination
    locks = coordination.get_coordinator('etcd3+http://127.0.0.1:2379', b'quorate')
    locks.start(start_heart=True)
    volumes = list_own()
    with contextlib.ExitStack() as held:
        for volume in volumes:
            held.enter_context(locks.get_lock(f"cinder-{volume['id']}-delete_volume".encode()))
            api('DELETE', f"/volumes/{volume['id']}")
        left = wait_until(10, lambda left: len(left) < len(volumes))
    locks.stop()
    if len(left) < len(volumes):
        sys.exit('a worker has deleted a volume in spite of its lock in etcd')
    if wait_until(40, lambda left: not left):
        sys.exit('the volumes stay although their locks are free')


def load():
    def order_and_note():
        with contextlib.suppress(OSError):
            print(order(), file=accepted, flush=True)

    with open(ACCEPTED, 'w') as accepted:
        for _ in range(150):
            threading.Thread(target=order_and_note).start()
            time.sleep(2)


def recovered(since):
    def is_done(volumes):
        return sum(volume['status'] == 'available' and seconds(volume, 'created_at') > int(since) for volume in volumes) >= 3

    if not is_done(wait_until(30, is_done)):
        sys.exit('no new volumes become available')


def judge(cut):
    with open(ACCEPTED) as file:
        accepted = file.read().split()
    volumes = list_own()
    names = [volume['name'] for volume in volumes]
    for name in accepted:
        if names.count(name) != 1:
            sys.exit(f'the accepted volume {name} exists {names.count(name)} times')
    hanging = [volume for volume in volumes if volume['name'] in accepted and volume['status'] not in ('available', 'error')]
    if len(hanging) > 2 or any(abs(seconds(volume, 'created_at') - int(cut)) > 60 for volume in hanging):
        sys.exit(f'{len(hanging)} accepted volumes stay in the state creating')
    times = sorted(seconds(volume, 'updated_at') for volume in volumes if volume['status'] == 'available')
    outage = max(later - earlier for earlier, later in zip(times, times[1:]))
    errors = sum(volume['status'] == 'error' for volume in volumes)
    print(f'{len(accepted)} accepted, {errors} in error, {len(hanging)} in creating. No volume was created for {outage:.0f} s')


commands = {'create': create, 'clean': clean, 'delete-locked': delete_locked, 'load': load, 'recovered': recovered, 'judge': judge}
try:
    api = log_in()
    commands[sys.argv[1]](*sys.argv[2:])
except OSError as error:
    sys.exit(f"{getattr(error, 'url', 'the API')}: {error}")
PY
