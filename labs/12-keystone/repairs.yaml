# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/repairs
- complaint:
    en: Users log in, and then some of their requests fail with "401 Unauthorized". The same request often works at the second try.
    zh-CN: 用户登录之后，有些请求返回“401 Unauthorized”。同一个请求再试一次往往就成功了。
  command: /usr/share/doc/quorate/nightly-test.sh tokens
  mistakes: [own-keys]
- complaint:
    en: A team says that its project is gone. Their scripts cannot find the project.
    zh-CN: 一个团队说他们的项目不见了。他们的脚本找不到这个项目。
  command: /usr/share/doc/quorate/nightly-test.sh project
  mistakes: [project-lost]
- complaint:
    en: One controller was off last night. Some clients of Keystone failed during that time, although the VIP answered.
    zh-CN: 昨晚有一个控制节点关机。那段时间里 Keystone 的部分客户端请求失败，尽管 VIP 有应答。
  command: /usr/share/doc/quorate/nightly-test.sh catalogue
  mistakes: [old-endpoint]
- complaint:
    en: No virtual machine can be created. The scheduler logs that it gets no list of resource providers.
    zh-CN: 无法创建任何虚拟机。调度器的日志说它得不到资源提供者的列表。
  command: /usr/share/doc/quorate/nightly-test.sh placement
  mistakes: [no-endpoint, placement-path]
- complaint:
    en: An audit warns that files with which anybody could forge tokens are not protected.
    zh-CN: 审计警告：一些文件没有受到保护，任何人拿到它们都能伪造令牌。
  command: /usr/share/doc/quorate/nightly-test.sh secrets
  everywhere: [open-keys]
