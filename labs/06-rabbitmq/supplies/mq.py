import configparser
import logging
import os
import sys
import time

import pika
from pika.exceptions import AMQPError, ChannelClosedByBroker

logging.getLogger('pika').setLevel(logging.CRITICAL)
conf = configparser.RawConfigParser(strict=False)
conf.read('/etc/nova/nova.conf')
url = conf['DEFAULT']['transport_url']
brokers = url.split('//', 1)[1].strip('/').split(',')


def connect():
    for broker in brokers:
        where = pika.URLParameters(f'amqp://{broker}/%2F')
        where.socket_timeout, where.stack_timeout = 3, 5
        try:
            connection = pika.BlockingConnection(where)
        except Exception as error:
            print(f'{where.host}: {error!r}', flush=True)
        else:
            print(f'connected to {where.host}', flush=True)
            channel = connection.channel()
            channel.confirm_delivery()
            return channel
    sys.exit('no broker is left')


def publish(channel, queue):
    keep = pika.BasicProperties(delivery_mode=2)
    channel.basic_publish('amq.topic', queue, 'hello', keep, mandatory=True)


def count(channel, queue):
    channel.queue_declare(queue, passive=True)
    found = 0
    for message, _, _ in channel.consume(queue, inactivity_timeout=3):
        if message is None:
            return found
        found += 1


def crash(channel, queue, when):
    message, _, _ = channel.basic_get(queue)
    if when == 'ack-first':
        channel.basic_ack(message.delivery_tag)
    print('crashing during the work', flush=True)
    time.sleep(1)
    os._exit(0)


def feed(channel, queue):
    confirmed, longest, last = 0, 0, time.monotonic()
    try:
        while True:
            try:
                publish(channel, queue)
            except AMQPError:
                time.sleep(0.2)
                channel = connect()
                continue
            now = time.monotonic()
            confirmed, longest = confirmed + 1, max(longest, now - last)
            last = now
            time.sleep(0.1)
    except KeyboardInterrupt:
        print(f'{confirmed} confirmed, longest wait {longest:.1f} s')


order, *words = sys.argv[1:]
channel = connect()
try:
    if order == 'declare':
        queue, kind, *members = words
        wish = {'x-queue-type': kind}
        if members:
            wish['x-quorum-initial-group-size'] = int(members[0])
        channel.queue_declare(queue, durable=True, arguments=wish)
        channel.queue_bind(queue, 'amq.topic', queue)
    elif order == 'publish':
        queue, number = words
        for _ in range(int(number)):
            publish(channel, queue)
        print(f'{number} confirmed in {queue}')
    elif order == 'count':
        print(f'{count(channel, *words)} messages in {words[0]}')
    elif order == 'crash':
        crash(channel, *words)
    elif order == 'feed':
        feed(channel, *words)
    elif order == 'delete':
        channel.queue_delete(*words)
except ChannelClosedByBroker as error:
    sys.exit(error.reply_text)
except AMQPError as error:
    sys.exit(repr(error))
