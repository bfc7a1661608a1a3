# yaml-language-server: $schema=../../docs/schemas/lab.json
id: concepts
title:
  en: 'Concepts: failures, redundancy and quorum'
  zh-CN: 概念：故障、冗余与法定票数
summary:
  en: >-
    Downtime and data loss, single points of failure, state, quorum and fencing: the concepts that every later lab
    depends on. You answer questions, and each student gets different numbers. No controllers are needed.
  zh-CN: 停机与数据丢失、单点故障、状态、法定票数与隔离：后面每个实验的基础，用问答来学，题目里的数字是你专属的。不需要控制节点。
minutes: 95
points: 23

tasks:
  - id: downtime
    title:
      en: Calculate downtime and data loss
      zh-CN: 计算停机时间和数据丢失
    hints:
      - en: >-
          Availability is the percentage of time in which the service works. Subtract it from 100 % to get the allowed
          downtime. Convert it to minutes.
        zh-CN: 可用性是服务正常工作的时间所占的百分比。它与 100% 的差就是允许的停机时间，请把它换算成分钟。
      - en: >-
          The loop in the lesson prints the minutes for five percentages; put your percentage into it. To get seconds,
          multiply by 60. The amount of lost data depends on the age of the last backup, not on the length of the
          outage.
        zh-CN: 讲义里的循环打印了五个百分比对应的分钟数，把你的数字放进去。要得到秒数，再乘以 60。丢失多少数据，取决于最近一次备份有多旧，与停机多久无关。
      - en: >-
          One percent of 365 days is 5256 minutes. A replica receives every change at once, including a wrong change.
          Yesterday's backup does not contain the wrong change, but it does not contain today's data either.
        zh-CN: 365 天的百分之一是 5256 分钟。实时同步的副本，也会同步错误的改动；昨天的备份不会，但它缺了今天的数据。

  - id: single-points
    title:
      en: Find the single points of failure
      zh-CN: 找出单点故障
    hints:
      - en: >-
          If parts are in series, all of them must work. If they are in parallel, one is enough. The two cases need
          different formulas.
        zh-CN: 串联时每个部件都得正常，并联时有一个正常就够，两者的算法不同。
      - en: >-
          The awk command in the lesson does both calculations for 0.99. Put your availability there, as a number
          between 0 and 1. For the load, calculate the total amount of work, and divide it by the number of controllers
          that remain.
        zh-CN: 讲义里的 awk 命令对 0.99 做了两种计算。把你的可用性换成小数放进去。对于负载，先算出总工作量，再除以剩下的控制节点数。
      - en: >-
          Multiply the probabilities of events that must happen together. Parts in series work only if all are
          available. Parts in parallel fail only if all are unavailable. A part is a single point of failure if the
          service stops without it.
        zh-CN: 相乘的是必须同时发生的事：串联是“都可用”，并联是“都不可用”。从图上拿掉哪个部分服务就中断，哪个部分就是单点。

  - id: state
    title:
      en: Distinguish stateless and stateful services
      zh-CN: 分清有状态和无状态
    hints:
      - en: >-
          Ask what is lost when the process is killed. If nothing is lost, any other process can answer the next
          request.
        zh-CN: 问一问：进程被杀掉，会失去什么？如果什么也不失去，换另一个进程来应答下一个请求也一样。
      - en: >-
          Look at the two diagrams in this section. In the left one (active/passive), the service has a gap. Write down
          the steps that happen during that gap, in their order.
        zh-CN: 看这一节的两幅图。左边（主备）的服务有一个空档；把空档里先后发生的事写下来。
      - en: >-
          An outage begins when the service fails, not when the failure is detected. In the worst case, the service
          fails right after a check. If only one instance may run, it must have stopped on one machine before it starts
          on another.
        zh-CN: 停机从服务出故障时开始，而不是从发现时开始；最坏的情况，是刚检查完就出了故障。只能运行一个实例的服务，必须先在一台机器上停止，才能在另一台上启动。

  - id: quorum
    title:
      en: Calculate the quorum
      zh-CN: 计算法定票数
    hints:
      - en: >-
          A majority is more than half of all configured nodes. Exactly half is not a majority, and unreachable nodes
          still count in the total.
        zh-CN: 多数是指超过配置总数的一半。一半不是多数，离线的节点也要算进总数。
      - en: >-
          The first loop in the lesson prints the quorum and the number of nodes that may fail. Extend it to your number
          of nodes. For a split, compare the size of each side with the quorum, as the model does.
        zh-CN: 讲义里的第一个循环打印法定票数和可以失去的数目，让它数到你的数字。集群切开时，像模型那样，把每一边的节点数与法定票数比较。
      - en: >-
          `floor(n / 2) + 1` nodes must keep running, and the others may fail. To find the size that a cluster needs,
          note that there must be more remaining nodes than failed nodes.
        zh-CN: 必须有 `floor(n / 2) + 1` 个节点继续运行，其余的可以出故障。要求集群的大小，请注意：剩下的节点必须多于出故障的节点。

  - id: minority
    title:
      en: Explain what the minority does, and why the majority fences it
      zh-CN: 少数派怎么办，多数派为什么要隔离它
    hints:
      - en: >-
          There are two separate questions. What does a partition without quorum do by itself? And what do the other
          nodes do with a machine that may be unable to stop its own services?
        zh-CN: 这是两个问题：票数不足的一方自己会怎么做？一台机器可能已经无法停掉自己的服务，其他节点又要怎么处理它？
      - en: >-
          The table of times in the lesson has a row for each policy that was tested. The diagram below it has two
          questions; see what happens when the answer to each is no.
        zh-CN: 讲义里的时间表对每种策略各有一行。下面的图有两处可能回答“没有”，两条都走一遍。
      - en: >-
          A policy works only if the machine is still able to carry it out. Fencing needs only control of the machine's
          power, and a confirmation that it is off. Without that confirmation, a service could run twice, so the cluster
          does not start it.
        zh-CN: 策略要靠那台机器自己执行；隔离只需要控制它的电源，并得到“已关机”的确认。没有确认，服务就可能运行两份，所以集群不会启动它。

  - id: one-controller
    title:
      en: From one controller to three
      zh-CN: 从一个控制节点到三个
    hints:
      - en: >-
          Use the formula from the section on quorum, with one, two and three nodes. Also consider which address the
          clients use, and which database their requests reach.
        zh-CN: 用法定票数那一节的公式，分别算一个、两个、三个节点。再想一想客户端使用哪个地址，请求最终到了哪个数据库。
      - en: >-
          Look at the three columns of the diagram. Then ask two questions about each plan: what do the clients notice,
          and is there ever more than one independent database?
        zh-CN: 看图中的三列。然后对每个方案都问：客户端会察觉什么？是否有某个时刻存在不止一个独立的数据库？
      - en: >-
          A node that joins a cluster receives the cluster's current state. A node that starts alone with a copy of that
          state is a separate database from that moment on.
        zh-CN: 加入集群的节点会收到集群当前的状态；带着一份副本独自启动的节点，从那一刻起就是另一个数据库了。
