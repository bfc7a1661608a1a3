# yaml-language-server: $schema=../../docs/schemas/lab.json#/properties/quiz
- id: failovers
  task: address
  kind: number
  question:
    en: >-
      The contract allows 30 minutes of outage a year. How many failovers of {{customerBudget}} s fit into that? Round
      down.
    zh-CN: 合同允许每年中断 30 分钟。如果每次故障切换中断 {{customerBudget}} 秒，一年最多允许切换多少次？向下取整。
  answer: floor(1800 / customerBudget)
  explain:
    en: 30 minutes are 1800 s. Divide that by the outage of one failover.
    zh-CN: 30 分钟是 1800 秒，再除以一次故障切换的中断时间即可。
  misconceptions:
    - answer: floor(600 / customerBudget)
      explain:
        en: That is the share of one controller. The contract counts the outage of the whole service.
        zh-CN: 这是平摊到一个控制节点的次数。合同计算的是整个服务的中断时间。
  points: 1
