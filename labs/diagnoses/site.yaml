# yaml-language-server: $schema=../../docs/schemas/diagnoses.json
# Known causes in the files that operators keep about a site: the greeting at login, measurements, the name of the VIP.

# The greeting

- code: site.banner-others
  when: { site.banner: others }
  message:
    en: >-
      /etc/motd on {{node}} mentions {{site.bannerOthers}}, but it should describe only its own controller. Either the
      file was copied from another controller, or the texts for several controllers were written in the same shell.
    zh-CN: >-
      {{node}} 的 /etc/motd 里写到了 {{site.bannerOthers}}，而它只应描述本节点。要么文件是从别的节点原样复制过来的，要么几个节点的内容都写在了同一个 shell 里。
  look: cat /etc/motd; hostname; ip -4 -br address

- code: site.banner-incomplete
  when: { site.banner: incomplete }
  message:
    en: >-
      /etc/motd on {{node}} is incomplete. The following is missing: {{site.bannerLacks}}.
    zh-CN: >-
      {{node}} 的 /etc/motd 内容不全，缺少：{{site.bannerLacks}}。
  look: cat /etc/motd; hostname; ip -4 -br address

- code: site.banner-absent
  when: { site.banner: absent }
  message:
    en: >-
      /etc/motd on {{node}} does not describe this controller. The file is empty, is missing, or still has Debian's
      default text.
    zh-CN: >-
      {{node}} 的 /etc/motd 完全没有说明这是哪个节点：文件是空的、不存在，或者仍是 Debian 自带的那段文字。
  look: cat /etc/motd

# The measurements

- code: site.baseline-incomplete
  when: { site.baseline: incomplete }
  message:
    en: >-
      /root/baseline.txt on {{node}} contains no reply from {{site.baselineMissing}}. Each controller has to measure the
      round-trip time to the other two, on both networks. A file that was copied from another controller lacks the
      measurements to that controller.
    zh-CN: >-
      {{node}} 的 /root/baseline.txt 里没有 {{site.baselineMissing}} 的应答。每个控制节点都要在两个网络上测量到另外两个节点的往返时间；如果文件来自别的节点，里面就没有到那个节点的测量。
  look: grep -E '^(PING|rtt|[0-9]+ packets)' /root/baseline.txt

- code: site.baseline-absent
  when: { site.baseline: absent }
  message:
    en: >-
      /root/baseline.txt on {{node}} is missing or empty. You may not have run the measurement there, or the script may
      be missing there. It is also possible that the shell of the lab host interpreted the `>` and wrote the file on the
      lab host.
    zh-CN: >-
      {{node}} 的 /root/baseline.txt 里什么也没有：没有在那里测量，那里没有测量脚本，或者 `>` 被实验主机的 shell 解释了，文件留在了实验主机上。
  look: ls -l /root

- code: site.after-incomplete
  when: { site.after: incomplete }
  message:
    en: >-
      /root/after.txt on {{node}} contains no reply from {{site.afterMissing}}. Either you measured while something was
      still broken, or the rollback did not restore everything.
    zh-CN: >-
      {{node}} 的 /root/after.txt 里没有 {{site.afterMissing}} 的应答。要么测量时故障还在，要么回滚没有恢复全部内容。
  look: grep -E '^(PING|rtt|[0-9]+ packets)' /root/after.txt

- code: site.after-absent
  when: { site.after: absent }
  message:
    en: >-
      /root/after.txt on {{node}} is missing or empty. You may not have measured since the rollback, which removes the
      files written after the snapshot. It is also possible that the shell of the lab host interpreted the `>` and wrote
      the file on the lab host.
    zh-CN: >-
      {{node}} 的 /root/after.txt 不存在或是空的。可能是回滚之后还没有测量过，而回滚会删掉快照之后写入的文件。也可能是 `>` 被实验主机的 shell 解释了，文件写在了实验主机上。
  look: ls -l /root

# The name of the address that users know

- code: site.api-ambiguous
  when: { site.api: ambiguous }
  message:
    en: >-
      On {{node}}, the name api resolves to several addresses: {{site.apiAddresses}}. A second line in /etc/hosts does
      not replace the first. Programs get both addresses, and most of them use the first one.
    zh-CN: >-
      在 {{node}} 上，名称 api 解析到 {{site.apiAddresses}}。/etc/hosts 里后写的一行不会取代先写的一行：程序两个都会得到，而多数程序用的是第一个。
  look: getent ahostsv4 api; grep -nw api /etc/hosts

- code: site.api-elsewhere
  when: { site.api: elsewhere }
  message:
    en: >-
      On {{node}}, the name api resolves to {{site.apiAddresses}} instead of the VIP, {{vip}}. The address of a
      controller works only while that controller is up, and any other address does not work at all.
    zh-CN: >-
      在 {{node}} 上，名称 api 解析到 {{site.apiAddresses}}，而不是虚拟 IP {{vip}}。某个控制节点的地址只在那个节点正常运行时可用，其他地址则根本不可用。
  look: getent ahostsv4 api; grep -nw api /etc/hosts

- code: site.api-unresolved
  when: { site.api: unresolved }
  message:
    en: >-
      On {{node}}, the name api cannot be resolved. There is no DNS server, so each controller knows only the names
      in its own /etc/hosts. Each line of that file has an address first, and then its names.
    zh-CN: >-
      {{node}} 无法解析名称 api。实验环境没有 DNS 服务器，每个控制节点只知道自己的 /etc/hosts 里的名称。这个文件的每一行都是先写地址，后写名称。
  look: getent ahostsv4 api; cat /etc/hosts
