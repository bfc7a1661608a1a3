# yaml-language-server: $schema=../../../docs/schemas/drill.json
id: failed-logins
title: { en: Logins fail, zh-CN: 登录失败 }
symptom:
  en: |
    "I am logged out again and again, or I cannot log in at all. My password is right, I have checked it three times."
  zh-CN: |
    “我总是被登出，有时根本登录不上。密码没错，我已经核对过三遍了。”
needs: [keystone]
operations: [row, login, token]
budget: 15m
causes:
  - id: other-keys
    kind: fault
    # With the shared cache, a token that one controller has accepted would hide the fault on the others.
    prepare:
      - on: { kept: first }
        run: |
          printf '[token]\ncaching = false\ncache_on_issue = false\n' | install -D -m 640 -g keystone /dev/stdin /etc/keystone/keystone.conf.d/token.conf
          systemctl restart keystone
      - { script: keystone-up, within: 2m }
    inject:
      - on: { kept: first }
        run: |
          for key in /etc/keystone/fernet-keys/[0-9]*; do
            head -c 32 /dev/urandom | basenc --base64url | tr -d '\n' > $key
          done
    shows: [token]
    unnoticed: true
    answer: { system: keystone, cause: other-keys, nodes: [first] }
    evidence: fernet|keystone\.log|X-Subject-Token
    right:
      - name: keys-of-the-majority
        steps:
          - { on: { kept: first }, run: 'rsync -a --checksum --delete $second:/etc/keystone/fernet-keys /etc/keystone/' }
    wrong:
      - name: rotate-each
        steps:
          - run: keystone-manage fernet_rotate --keystone-user keystone --keystone-group keystone

  - id: dead-connections
    kind: fault
    # The lesson has lowered the keep-alive times. Open connections read the new ones at their next probe.
    prepare:
      - run: |
          grep -ls tcp_keepalive /etc/sysctl.conf /etc/sysctl.d/*.conf | xargs -r sed -i /tcp_keepalive/d
          before=$(sysctl --values net.ipv4.tcp_keepalive_time)
          sysctl --quiet net.ipv4.tcp_keepalive_{time=7200,intvl=75,probes=9}
          [ "$before" -gt 60 ] || sleep "$before"
    inject: &lose
      - { script: holder, keep: holder }
      - { on: { kept: holder }, script: lose-balancer }
      - { on: [controller1], script: writer, within: 90s }
    shows: [login]
    unnoticed: true
    answer: { system: keystone, cause: dead-connections, near: [haproxy, galera], nodes: each }
    evidence: \bss\b|netstat|keepalive
    again: { steps: *lose, watch: 100s, budget: 90s }
    right:
      - name: keep-alive
        steps:
          - run: |
              printf 'net.ipv4.tcp_keepalive_%s\n' time=5 intvl=1 probes=5 > /etc/sysctl.d/60-keepalive.conf
              sysctl --quiet --load /etc/sysctl.d/60-keepalive.conf
          - &restart
            run: |
              for unit in keystone placement-api cinder-volume; do
                systemctl is-active --quiet $unit || continue
                systemctl kill --signal=KILL $unit
                # Pacemaker starts the volume service again.
                [ $unit = cinder-volume ] || systemctl restart $unit
              done
          - &up { script: keystone-up, within: 2m }
    wrong:
      - name: restart-only
        steps: [*restart, *up]

  - id: broken-key
    kind: fault
    since: 2
    inject:
      - run: cd /etc/keystone/fernet-keys && truncate --size 20 "$(printf '%s\n' [0-9]* | sort -n | tail -n 1)"
    shows: [login]
    unnoticed: true
    answer: { system: keystone, cause: broken-key, nodes: each }
    evidence: fernet|keystone\.log|journalctl.*keystone
    right:
      - name: remove-and-rotate
        steps:
          - { on: { kept: first }, run: find /etc/keystone/fernet-keys -type f -size -44c -delete }
          - &rotate
            on: { kept: first }
            run: keystone-manage fernet_rotate --keystone-user keystone --keystone-group keystone
          - &distribute
            on: { others: first }
            run: rsync -a --checksum --delete $first:/etc/keystone/fernet-keys /etc/keystone/
    wrong:
      - name: rotate-only
        steps: [*rotate, *distribute]

  - id: all-well
    kind: none
    since: 2
    evidence: openstack|curl|keystone|fernet|show stat
    wrong:
      - name: restart-keystone
        steps:
          - run: systemctl restart keystone
