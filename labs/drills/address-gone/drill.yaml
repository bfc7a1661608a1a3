# yaml-language-server: $schema=../../../docs/schemas/drill.json
id: address-gone
title: { en: Nothing answers at the address of the cloud, zh-CN: 云平台的地址没有任何响应 }
symptom:
  en: |
    "Nothing works at {{vip}}, not even an error page. I thought there were three controllers so that this cannot happen?"

    To see whether a machine has power, run `quorate status` or open its shell. In a real data centre, you would go and
    look at the machine. To simulate unplugging its power cable, run `poweroff -f` in its shell.
  zh-CN: |
    “{{vip}} 完全访问不了，连错误页面都没有。不是说有三个控制节点就不会这样吗？”

    想知道一台机器是否通电，可以运行 `quorate status` 或打开它的 shell，这相当于去机房看一眼。在它的 shell 里运行 `poweroff -f`，相当于拔掉它的电源。
needs: [haproxy]
operations: [row, api]
budget: 10m
causes:
  - id: no-fencing
    kind: fault
    inject:
      - { script: holder, keep: holder }
      - { on: { kept: holder }, bmc: 'off' }
      - { on: { kept: holder }, power: 'off' }
      - &lost { on: { others: holder }, run: crm_mon -1 | grep -q UNCLEAN && hostname, within: 60s, keep: survivor }
    shows: [row]
    answer: { system: pacemaker, cause: fencing-fails, nodes: [holder] }
    evidence: &unclean crm_mon|crm status|pcs status|stonith_admin|journalctl.*pacemaker
    # Somebody repairs the machine.
    after: &repaired
      - { on: { kept: holder }, bmc: 'on' }
      - { on: { kept: holder }, power: 'on' }
      - { on: { kept: holder }, script: synced, within: 2m }
      # The fence device has failed while its BMC was off. Pacemaker would try it again only minutes later.
      - on: { kept: survivor }
        run: |
          for id in $(cibadmin -Q --no-children --xpath '//primitive[@class="stonith"]' | grep -oP ' id="\K[^"]+'); do
            crm_resource --cleanup --resource "$id"
          done
    right:
      - name: confirm
        steps:
          - { on: { kept: survivor }, run: stonith_admin --confirm $holder }
    wrong:
      - name: fencing-off
        steps:
          - on: { kept: survivor }
            run: crm_attribute --name stonith-enabled --update false; crm_node --remove $holder --force

  - id: still-alive
    kind: fault
    inject:
      - { script: holder, keep: holder }
      - { on: { kept: holder }, bmc: 'off' }
      - { on: { kept: holder }, run: systemctl kill --signal=STOP pacemaker corosync haproxy }
      - *lost
    shows: [row]
    answer: { system: pacemaker, cause: fencing-fails, nodes: [holder] }
    evidence: *unclean
    after: *repaired
    right:
      - name: switch-off-and-confirm
        steps:
          - { on: { kept: holder }, power: 'off' }
          - { on: { kept: survivor }, run: stonith_admin --confirm $holder }
    wrong:
      - name: confirm-only
        steps:
          - { on: { kept: survivor }, run: stonith_admin --confirm $holder }

  - id: second-holder
    unnoticed: true
    kind: fault
    inject:
      - { script: holder, keep: holder }
      - { on: [controller1], run: '[ $first = $holder ] && echo $second || echo $first', keep: stray }
      - on: { kept: stray }
        run: |
          crm_standby --node $stray --update on
          crm_resource --wait --timeout 30s
          systemctl stop haproxy
          card=$(ip -4 -oneline route get {{labHost}} | grep -oP ' dev \K\S+')
          cat > /etc/systemd/system/test-address.service <<UNIT
          [Unit]
          Description=Address for a test during maintenance
          After=network.target

          [Service]
          ExecStartPre=ip address replace {{vip}}/32 dev $card
          ExecStart=sh -c 'while :; do ip neighbour flush to {{labHost}}; ping -q -c 1 -I {{vip}} {{labHost}}; sleep 2; done'
          StandardOutput=null

          [Install]
          WantedBy=multi-user.target
          UNIT
          systemctl daemon-reload
          systemctl enable --now test-address
    shows: [api]
    answer: { system: pacemaker, cause: second-holder, nodes: [stray] }
    evidence: \bip\b.* (a|ad|addr|address|n|neigh|neighbou?r)\b|arping|test-address
    # As a boot would.
    again:
      steps:
        - on: { kept: stray }
          run: |
            if systemctl is-enabled --quiet test-address; then systemctl stop haproxy; systemctl restart test-address; fi
      watch: 10s
      budget: 1s
    right:
      - name: remove-and-announce
        steps:
          - on: { kept: stray }
            run: |
              systemctl disable --now test-address
              ip -4 -oneline address show | awk '$4 == "{{vip}}/32" { system("ip address del " $4 " dev " $2) }'
              crm_standby --node $stray --delete
          - on: { kept: holder }
            run: ip neighbour flush to {{labHost}}; ping -c 1 -I {{vip}} {{labHost}}
            within: 20s
    wrong:
      - name: restart-vip
        steps:
          - { on: { kept: holder }, run: crm_resource --restart --resource vip }

  - id: short-monitor
    kind: fault
    since: 2
    prepare:
      - &resource { on: [controller1], script: vip-resource, keep: resource }
      - on: [controller1]
        run: cibadmin -Q --xpath "//primitive[@id='$resource']//op[@name='monitor']" | grep -oP ' id="\K[^"]+'
        keep: monitor
    inject:
      - { on: [controller1], run: 'cibadmin --modify --xml-text "<op id=\"$monitor\" timeout=\"10ms\"/>"' }
    shows: [row]
    answer: { system: pacemaker, cause: short-monitor, nodes: any }
    evidence: &cluster crm_mon|crm (status|conf)|pcs |cibadmin|crm_(simulate|resource|failcount|attribute)|journalctl.*pacemaker|pacemaker\.log
    right:
      - name: longer-time-out
        steps:
          - { on: [controller1], run: 'cibadmin --modify --xml-text "<op id=\"$monitor\" timeout=\"20s\"/>"' }
          - &cleanup { on: [controller1], run: crm_resource --cleanup --resource $resource }
    wrong:
      - name: cleanup-only
        steps: [*cleanup]

  - id: banned
    kind: fault
    since: 2
    prepare:
      - *resource
      - { script: holder, keep: holder }
      - { on: { others: holder }, run: crm_resource --ban --resource $resource --node $(hostname) }
    inject:
      - { on: { kept: holder }, run: crm_resource --ban --resource $resource --node $holder }
    shows: [row]
    answer: { system: pacemaker, cause: banned, nodes: any }
    evidence: *cluster
    right:
      - name: clear
        steps:
          - { on: [controller1], run: crm_resource --clear --resource $resource }
    wrong:
      - name: clear-one
        steps:
          - { on: [controller1], run: crm_resource --clear --resource $resource --node $first }

  - id: maintenance
    kind: fault
    since: 2
    prepare:
      - { on: [controller1], run: crm_attribute --name maintenance-mode --update true }
      # Only the monitors have to end. Other actions may still be pending after this time.
      - &monitors-ended { on: [controller1], run: crm_resource --wait --timeout 30s || true }
    inject:
      - { script: holder, keep: holder }
      - &stop-balancer { on: { kept: holder }, run: systemctl stop haproxy }
    shows: [row]
    unnoticed: true
    answer: { system: pacemaker, cause: maintenance, near: [haproxy], nodes: any }
    evidence: *cluster
    again: { steps: [*stop-balancer], watch: 25s, budget: 18s }
    right:
      - name: end-maintenance
        steps:
          - { on: [controller1], run: crm_attribute --name maintenance-mode --delete }
    wrong:
      - name: start-haproxy
        steps:
          - { on: { kept: holder }, run: systemctl start haproxy }

  - id: no-monitor
    kind: fault
    since: 2
    prepare:
      - *resource
      - on: [controller1]
        run: cibadmin --delete-all --force --xpath "//primitive[@id='$resource']//op[@name='monitor']"
      - *monitors-ended
    inject:
      - { script: holder, keep: holder }
      - on: { kept: holder }
        run: ip -4 -oneline address show to {{vip}} | awk '{ system("ip address del " $4 " dev " $2) }'
    shows: [row]
    unnoticed: true
    answer: { system: pacemaker, cause: no-monitor, nodes: any }
    evidence: \bip\b.* (a|ad|addr|address)\b|crm conf|pcs resource|cibadmin|crm_resource
    right:
      - name: add-the-monitor
        steps:
          - { on: [controller1], run: 'crm configure monitor $resource 10s:20s' }
    wrong:
      - name: restart-vip
        steps:
          - { on: [controller1], run: crm_resource --restart --resource $resource }

  - id: no-quorum
    kind: fault
    since: 2
    inject:
      - { on: { others: third }, run: systemctl stop pacemaker corosync }
    shows: [row]
    answer: { system: pacemaker, cause: no-quorum, nodes: any }
    evidence: crm_mon|crm status|pcs status|corosync
    right:
      - name: start-the-two
        steps:
          - { on: { others: third }, run: systemctl start corosync pacemaker }
    wrong:
      - name: ignore-quorum
        steps:
          - { on: { kept: third }, run: crm_attribute --name no-quorum-policy --update ignore }

  - id: all-well
    kind: none
    since: 2
    evidence: crm_mon|crm status|pcs status|curl|ping|\bip\b.* (a|ad|addr|address)\b
    wrong:
      - name: restart-vip
        steps:
          - *resource
          - { on: [controller1], run: crm_resource --restart --resource $resource }
