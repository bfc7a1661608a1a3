#!/usr/bin/python3
# Carries many TCP connections over standard input and output, and ends with its input.
# Each line is "ID open HOST:PORT", "ID data BASE64" or "ID close REASON".
# Usage: relay.py OWN-ADDRESS

import asyncio
import os
import sys
from base64 import b64decode, b64encode

queues = {}


async def receive(name, reader):
    try:
        while data := await reader.read(16384):
            print(name, 'data', b64encode(data).decode(), flush=True)
    except OSError:
        pass
    print(name, 'close', '', flush=True)


async def carry(name, target, queue):
    host, port = target.split(':')
    try:
        # Not from the VIP, which may leave this machine.
        reader, writer = await asyncio.open_connection(host, int(port), local_addr=(sys.argv[1], 0))
    except OSError as error:
        print(name, 'close', f'{target}: {os.strerror(error.errno or 0)}', flush=True)
        return
    receiving = asyncio.create_task(receive(name, reader))
    try:
        while True:
            writer.write(await queue.get())
    finally:
        receiving.cancel()
        writer.close()


async def main():
    lines = asyncio.StreamReader(limit=2**20)
    await asyncio.get_running_loop().connect_read_pipe(lambda: asyncio.StreamReaderProtocol(lines), sys.stdin)
    tasks = {}
    async for line in lines:
        name, verb, rest = line.decode().rstrip('\n').split(' ', 2)
        if verb == 'open':
            queues[name] = asyncio.Queue()
            tasks[name] = asyncio.create_task(carry(name, rest, queues[name]))
        elif verb == 'data':
            queues[name].put_nowait(b64decode(rest))
        else:
            tasks.pop(name).cancel()
            del queues[name]


asyncio.run(main())
