# yaml-language-server: $schema=../../docs/schemas/lab.json
id: concepts
title:
  en: 'Concepts: what may fail, and who decides then'
  zh-CN: 概念：什么可以坏，坏了由谁决定
summary:
  en: >-
    Downtime and data loss, single points of failure, state, quorum and fencing: what every later lab rests on, as
    questions with numbers of your own. No controllers are needed.
  zh-CN: 停机与数据丢失、单点故障、状态、法定票数与隔离：后面每个实验的基础，用问答来学，题目里的数字是你专属的。不需要控制节点。
minutes: 55
points: 23

tasks:
  - id: downtime
    title:
      en: What an outage costs, and what is lost with it
      zh-CN: 停机的代价，以及随之丢失的东西
    hints:
      - en: >-
          A percentage of availability is a promise about time. The rest up to a hundred percent is the budget for
          outages, and it is spent in minutes.
        zh-CN: 可用性的百分比是关于时间的承诺。一百减去它，剩下的就是额度，而额度是按分钟花掉的。
      - en: >-
          The loop in the lesson prints minutes for five percentages; put yours into it. For seconds, multiply once
          more. For lost data, ask not how long but since when.
        zh-CN: 讲义里的循环打印了五个百分比对应的分钟数，把你的数字放进去。要秒数，就再乘一次。问丢失的数据，不要问多久，要问从什么时候开始。
      - en: >-
          One percent of 365 days is 5256 minutes. A copy that follows every change at once follows a wrong change, too;
          a copy of yesterday does not, and it lacks today.
        zh-CN: 365 天的百分之一是 5256 分钟。实时同步的副本，也会同步错误的改动；昨天的备份不会，但它缺了今天的数据。

  - id: single-points
    title:
      en: Find the single points of failure
      zh-CN: 找出单点故障
    hints:
      - en: >-
          In a chain, everything has to be there. Side by side, one is enough. The two are calculated in opposite ways.
        zh-CN: 串联时每个都得正常，并联时有一个正常就够，两者的算法正好相反。
      - en: >-
          The awk line in the lesson does both sums for 0.99. Put your number there, as a fraction of one. For load, write
          down how much work there is in all, and who is left to do it.
        zh-CN: 讲义里的 awk 一行对 0.99 做了两种计算。把你的数字换成小数放进去。对于负载，先写下总共有多少工作，再写下还剩谁来做。
      - en: >-
          Multiply the probabilities of things that must happen together: in a chain, that all are available; side by
          side, that all are away. A single point of failure is any part of the drawing without which the service stops.
        zh-CN: 相乘的是必须同时发生的事：串联是“都可用”，并联是“都不可用”。从图上拿掉哪个部分服务就中断，哪个部分就是单点。

  - id: state
    title:
      en: Tell what a service remembers
      zh-CN: 分清有状态和无状态
    hints:
      - en: >-
          Ask what is gone when the process is killed. If nothing is, another process can answer the next request as well
          as this one.
        zh-CN: 问一问：进程被杀掉，会失去什么？如果什么也不失去，换另一个进程来应答下一个请求也一样。
      - en: >-
          Look at the two drawings of the section. On the left there is one arrow and a gap; write down what happens one
          after the other within the gap.
        zh-CN: 看这一节的两幅图。左边只有一个箭头，还有一个空档；把空档里先后发生的事写下来。
      - en: >-
          An outage begins when the service dies, not when somebody notices. At worst it dies right after a look. And
          what may exist only once must be gone in one place before it begins in another.
        zh-CN: 停机从服务退出时开始，而不是从发现时开始；最坏的情况，是刚检查完它就退出了。只能有一份的东西，必须先在一处消失，才能在另一处开始。

  - id: quorum
    title:
      en: Work out who may decide
      zh-CN: 计算法定票数
    hints:
      - en: >-
          A majority is more than half of all that were configured. Half is no majority, and nodes that are away still
          count in the total.
        zh-CN: 多数是指超过配置总数的一半。一半不是多数，离线的节点也要算进总数。
      - en: >-
          The first loop in the lesson prints the quorum and what may be lost; let it run up to your number. The function
          `partition` shows each split of it.
        zh-CN: 讲义里的第一个循环打印法定票数和可以失去的数目，让它数到你的数字。函数 `partition` 列出每一种切法。
      - en: >-
          `floor(n / 2) + 1` must stay; the rest may go. Read it backwards for the size that you need: the nodes that
          may fail must be fewer than those that stay.
        zh-CN: 要留下 `floor(n / 2) + 1` 个，其余的可以失去。要求集群的大小，就倒过来读：可以坏的必须少于留下的。

  - id: minority
    title:
      en: Say what the minority does, and how the majority makes sure
      zh-CN: 少数派怎样停下，多数派怎样隔离它
    hints:
      - en: >-
          There are two questions: what does a side without quorum do by itself, and what is done to a machine that can no
          longer be trusted to do anything?
        zh-CN: 有两个问题：票数不足的一方自己会怎么做？一台已经失控的机器，又要怎么处理？
      - en: >-
          The table of times in the lesson has a line for each policy. The drawing below it has two places where the
          answer may be no; follow both.
        zh-CN: 讲义里的时间表对每种策略各有一行。下面的图有两处可能回答“没有”，两条都走一遍。
      - en: >-
          A policy needs a machine that still obeys. Fencing needs only a power button, and a confirmation from it. Without
          the confirmation, two holders are still possible, and so nothing starts.
        zh-CN: 策略要靠那台机器自己执行；隔离只需要控制它的电源，并得到“已关机”的确认。没有确认，就仍有可能出现两个持有者，所以什么也不会启动。

  - id: one-controller
    title:
      en: From one controller to three
      zh-CN: 从一个控制节点到三个
    hints:
      - en: >-
          It is the sum of the section on quorum with very small numbers, and a question of which clients know which
          address.
        zh-CN: 就是法定票数那一节的算法，只是数字很小；再加上一个问题：谁知道哪个地址。
      - en: >-
          Look at the three columns of the drawing. Then ask, for each step of a plan, what the clients notice of it, and
          whether there is ever more than one database.
        zh-CN: 看图中的三列。然后对方案的每一步都问：客户端会察觉什么？是否有某个时刻存在不止一个数据库？
      - en: >-
          A node that joins receives the state that is there. A node that starts for itself with a copy of it has a state
          of its own from that moment on.
        zh-CN: 加入的节点接收已有的状态；带着一份副本独自启动的节点，从那一刻起就有了自己的状态。

quiz:
  - id: budget
    task: downtime
    kind: number
    question:
      en: >-
        Your SLA promises {{promisedAvailability}} % for a year of 365 days. How many minutes may the service be away
        in that year? (Within a minute is exact enough.)
      zh-CN: 你的 SLA 承诺一年（365 天）达到 {{promisedAvailability}}%。这一年里服务最多可以中断多少分钟？（误差一分钟以内即可。）
    answer: 5256 * (100 - promisedAvailability)
    tolerance: 1
    explain:
      en: >-
        A year has 525,600 minutes, one percent of it is 5256. Multiply that by what is missing to a hundred percent.
      zh-CN: 一年有 525,600 分钟，百分之一是 5256 分钟，再乘以与一百之间的差。
    misconceptions:
      - answer: 438 * (100 - promisedAvailability)
        explain:
          en: >-
            That is the budget of a month. The period is a part of the promise: by the month, one long outage breaks
            it that a year would have forgiven.
          zh-CN: 那是一个月的额度。统计周期是承诺的一部分：同一次长时间停机，按年算可以容忍，按月算就违约了。
      - answer: 87.6 * (100 - promisedAvailability)
        explain:
          en: These are hours. In minutes it is sixty times as much.
          zh-CN: 这是小时数，换成分钟要乘以六十。
      - answer: 525600 * (100 - promisedAvailability)
        explain:
          en: You took the percentage for a fraction, and have to divide by 100. So many minutes are days or weeks.
          zh-CN: 你把百分数当成了小数，还要除以 100。这么多分钟，合好多天甚至好几个星期。
      - answer: 5256 * promisedAvailability
        explain:
          en: That is how long the service is there. The budget is the rest of the year.
          zh-CN: 那是服务可用的时间，额度是一年里剩下的部分。
    points: 1

  - id: failovers
    task: downtime
    kind: number
    question:
      en: >-
        Four nines, 99.99 % of a year of 365 days, leave 52.56 minutes. Your fail-over takes {{failoverSeconds}}
        seconds, and nothing else ever costs time. How many fail-overs fit into the year?
      zh-CN: 四个 9，即一年（365 天）的 99.99%，留下 52.56 分钟。你的一次故障切换要 {{failoverSeconds}} 秒，此外没有别的耗时。一年里容得下几次故障切换？
    answer: floor(3153.6 / failoverSeconds)
    tolerance: 1
    explain:
      en: >-
        52.56 minutes are 3153.6 seconds. So many short gaps fit, and only one repair by a person: this is why the
        switch must not wait for one.
      zh-CN: 52.56 分钟是 3153.6 秒。容得下这么多次短暂的空档，却只容得下一次人工修复：所以切换不能等人来做。
    misconceptions:
      - answer: floor(52.56 / failoverSeconds)
        explain:
          en: The budget is in minutes and the fail-over in seconds. Bring both to seconds first.
          zh-CN: 额度的单位是分钟，故障切换的单位是秒，请先都换成秒。
      - answer: floor(262.8 / failoverSeconds)
        explain:
          en: That is what fits into one month.
          zh-CN: 那是一个月里容得下的次数。
      - answer: floor(31536 / failoverSeconds)
        explain:
          en: That would be three nines. Each nine more leaves a tenth of the time.
          zh-CN: 那是三个 9 的情形。每多一个 9，时间就只剩十分之一。
    points: 1

  - id: backup
    task: downtime
    kind: number
    question:
      en: >-
        One controller, one database, one disk. It is dumped every {{backupHours}} hours, and the dump is kept
        elsewhere. The disk dies, and a new one is in place within an hour. How many hours of writes are lost at
        worst?
      zh-CN: 一个控制节点，一个数据库，一块磁盘。每 {{backupHours}} 小时做一次备份，存放在别处。磁盘坏了，一小时内换好新的。最坏的情况下会丢失几个小时的写入？
    answer: backupHours
    explain:
      en: >-
        At worst the disk dies just before the next dump. How long the service is away has nothing to do with it: that
        is downtime, this is loss.
      zh-CN: 最坏的情况是，就在下一次备份之前坏掉。这与服务中断多久无关：那是停机，这是丢失。
    misconceptions:
      - answer: 0
        explain:
          en: >-
            A backup brings back the moment at which it was taken. Data written since then is lost, although users were
            told that it was saved.
          zh-CN: 备份能恢复的是备份那一刻的内容。此后写入的已经无处可寻，尽管用户得到的答复是“已保存”。
      - answer: backupHours / 2
        explain:
          en: That is what is lost on average. A promise is about the worst case.
          zh-CN: 那是平均的丢失量。承诺看的是最坏的情况。
      - answer: 1
        explain:
          en: >-
            That is the downtime, the first of the two damages. The new disk is empty; the loss depends on how old the
            last dump is.
          zh-CN: 那是停机时间，是两种损失中的第一种。新磁盘是空的，丢多少取决于最近一次备份有多旧。
      - answer: backupHours + 1
        explain:
          en: In the hour of the repair nobody could write, so nothing was lost in it. You added downtime to loss.
          zh-CN: 修复的那一小时里谁也写不进去，所以没有东西可丢。你把停机加到丢失里去了。
    points: 1

  - id: replication
    task: downtime
    kind: choice
    question:
      en: >-
        The database is replicated on three controllers, all in good health. An administrator deletes the rows of the
        wrong project, and commits. What brings them back?
      zh-CN: 数据库在三个控制节点上互相复制，三个都健康。管理员误删了另一个项目的行，并且提交了。怎样才能找回来？
    choices:
      - text:
          en: The other two controllers, which still have them
          zh-CN: 另外两个控制节点，那里还有
        explain:
          en: >-
            They had them for some milliseconds. A deletion is a write like any other, and is replicated as reliably
            as all of them.
          zh-CN: 只在几毫秒之内还有。删除和别的写入没有区别，会同样可靠地被复制过去。
      - text:
          en: A fail-over to a controller on which it did not happen
          zh-CN: 故障切换到没有发生删除的控制节点
        explain:
          en: There is none. And the database that serves has not failed; it does exactly what it was told.
          zh-CN: 没有这样的节点。而且正在服务的数据库并没有出故障，它忠实地执行了命令。
      - text:
          en: A backup from before, and with it the loss of what it does not have
          zh-CN: 此前的备份；备份里没有的就丢了
        correct: true
        explain:
          en: Replicas are against machines that die, backups against people and programs that err.
          zh-CN: 副本用来应对机器的损坏，备份用来应对人和程序的错误。
      - text:
          en: The quorum, because two of three copies outvote the wrong one
          zh-CN: 法定票数：三份里有两份可以否决错误的那一份
        explain:
          en: Nodes vote on who may act, not on what is right. All three agree, and the rows are gone on all three.
          zh-CN: 节点表决的是谁可以行动，而不是什么内容才对。三个节点意见一致：三处都没有了。
    points: 1

  - id: chain
    task: single-points
    kind: number
    question:
      en: >-
        A request needs the load balancer, an API server and the database, one of each. Each of them is available
        {{partAvailability}} % of the time, independently of the others. How many percent of the time does the request
        succeed? (Half a percent off is fine.)
      zh-CN: 一个请求要用到负载均衡、API 服务器和数据库，各只有一个。每一个都有 {{partAvailability}}% 的时间可用，彼此独立。这个请求有百分之几的时间能成功？（误差 0.5 以内即可。）
    answer: partAvailability * partAvailability * partAvailability / 10000
    tolerance: 0.5
    explain:
      en: >-
        All three must be there, so their availabilities are multiplied. Each part that you add to a chain makes it
        worse.
      zh-CN: 三个都得可用，所以可用性相乘。每多串联一个部分，整体就更差。
    misconceptions:
      - answer: partAvailability
        explain:
          en: >-
            A chain is weaker than its weakest link, because the others are not away at the same moments: their
            outages come on top.
          zh-CN: 整条链比最弱的一环还要弱，因为各个部分并不在同一时刻中断，它们的停机会累加。
      - answer: 3 * (100 - partAvailability)
        explain:
          en: That is, nearly, how long it fails.
          zh-CN: 那大约是失败的时间所占的比例。
      - answer: 100
        explain:
          en: That would need a second one of each. Here every part is a single point of failure.
          zh-CN: 那要每一样都有第二个才行。这里每个部分都是单点故障。
    points: 1

  - id: pair
    task: single-points
    kind: number
    question:
      en: >-
        Two API servers stand side by side, and either of them is enough. Each is available {{pairAvailability}} % of
        the time, and their failures have nothing to do with each other. For how many percent of the time is there at
        least one of them? (Give two decimals.)
      zh-CN: 两台 API 服务器并联，任何一台就够。每台有 {{pairAvailability}}% 的时间可用，两者的故障互不相关。有百分之几的时间至少有一台可用？（请给出两位小数。）
    answer: 100 - (100 - pairAvailability) * (100 - pairAvailability) / 100
    tolerance: 0.011
    explain:
      en: >-
        The service is away only while both are: multiply the chances of being away, and take that from a hundred
        percent. One machine more, and the downtime shrinks to a few hundredths. If they are independent.
      zh-CN: 只有两台都中断时服务才中断：不可用率相乘，再从一百里减去。多一台机器，停机就缩小到百分之几。前提是相互独立。
    misconceptions:
      - answer: 100 - (100 - pairAvailability) / 2
        explain:
          en: >-
            A second machine does more than halve the downtime. Of the time that the first is away, the second is
            there for nearly all of it.
          zh-CN: 第二台机器的作用不只是把停机减半。在第一台中断的时间里，第二台绝大部分时候都可用。
      - answer: pairAvailability * pairAvailability / 100
        explain:
          en: >-
            That is the chain: the share of time in which both are there. Here one is enough.
          zh-CN: 那是串联的算法，是两台都可用的时间。这里有一台就够。
      - answer: pairAvailability
        explain:
          en: That is one of them alone. Then the second one would be of no use.
          zh-CN: 那是单独一台的数字。照这样，第二台就毫无用处了。
      - answer: 100
        explain:
          en: >-
            Now and then both are away at once, and nothing that you can buy makes that impossible. You can make it
            rare.
          zh-CN: 偶尔会有两台同时中断的时候，花多少钱也无法杜绝，只能让它变得罕见。
    points: 1

  - id: load
    task: single-points
    kind: number
    question:
      en: >-
        Three controllers share the work evenly, and each is {{controllerLoad}} % busy. One dies. How many percent
        busy is each of the other two?
      zh-CN: 三个控制节点平均分担工作，每个的繁忙程度是 {{controllerLoad}}%。一个宕机了。另外两个各是百分之几？
    answer: 3 * controllerLoad / 2
    tolerance: 0.5
    explain:
      en: >-
        The work of three is now done by two, half as much again for each. Above two thirds in quiet times, the loss
        of one overloads the rest, and they follow it: a cascade.
      zh-CN: 三个节点的工作由两个来做，每个增加一半。平时若超过三分之二，失去一个就会压垮其余的，它们会跟着倒下：级联故障。
    misconceptions:
      - answer: controllerLoad
        explain:
          en: The users do not leave with the controller. Its work comes to the other two.
          zh-CN: 用户不会随着那个节点一起消失，它的工作会落到另外两个身上。
      - answer: 2 * controllerLoad
        explain:
          en: >-
            So it would be with two controllers, where one is left with all the work of both. Here two share what one
            did.
          zh-CN: 两个控制节点时才是这样，剩下的一个要承担两个的工作。这里是两个分担一个的工作。
      - answer: 4 * controllerLoad / 3
        explain:
          en: A third of all the work has to move, and it is shared by two, not by three.
          zh-CN: 要转移的是全部工作的三分之一，由两个分担，而不是三个。
    points: 1

  - id: spof
    task: single-points
    kind: choice
    question:
      en: Three controllers stand in one rack. Which of these are single points of failure? (Several may be.)
      zh-CN: 三个控制节点放在同一个机柜里。下面哪些是单点故障？（可能不止一个。）
    choices:
      - text:
          en: The one switch that all three are plugged into
          zh-CN: 三个节点都插在上面的那一台交换机
        correct: true
        explain:
          en: >-
            It dies, and three healthy controllers reach neither users nor each other. The guide's list begins with
            it.
          zh-CN: 它一坏，三个健康的控制节点既够不着用户，也够不着彼此。指南的清单就是从它开始的。
      - text:
          en: HAProxy, which runs on all three behind an address that moves
          zh-CN: HAProxy：三个节点上都在运行，前面是可以移动的地址
        explain:
          en: >-
            There is one address at a time, but three programs that can serve it, and a cluster that moves it. One at
            a time is not the same as only one.
          zh-CN: 地址同一时间只有一个，但有三个程序可以为它服务，还有集群来移动它。“同一时间只有一个”不等于“总共只有一个”。
      - text:
          en: The script that restarts a service on all three at the same second, every Sunday
          zh-CN: 每个星期日在同一秒重启三个节点上某个服务的脚本
        correct: true
        explain:
          en: >-
            It takes away all copies at once, redundantly. Anything that the copies share is a single point of failure,
            and it need not be hardware.
          zh-CN: 它把所有副本一下子全拿走了。副本共有的东西就是单点，而且它不一定是一件硬件。
      - text:
          en: The database, of which each controller has a copy
          zh-CN: 数据库：每个控制节点都有一份
        explain:
          en: Two of the three copies are a majority and go on. That is what Galera is for.
          zh-CN: 三份里的两份就是多数，可以继续。Galera 就是为此而用的。
      - text:
          en: The power strip that feeds the rack
          zh-CN: 给这个机柜供电的那条插座
        correct: true
        explain:
          en: Three controllers, one plug. Facility is on the guide's list, after everything that has a processor.
          zh-CN: 三个控制节点，一个插头。机房设施也在指南的清单里，排在所有带处理器的东西之后。
      - text:
          en: A second fan in controller2
          zh-CN: controller2 里的第二个风扇
        explain:
          en: At worst it takes controller2 with it, and the other two are a majority.
          zh-CN: 最坏也就是带走 controller2，另外两个仍是多数。
    points: 1

  - id: stateless
    task: state
    kind: choice
    question:
      en: >-
        For which of these is it enough to run three of them behind a load balancer that sends each request to any of
        the three? (Several may be right.)
      zh-CN: 下面哪些服务，只要运行三个，并在前面放一个把请求任意分给其中之一的负载均衡，就足够了？（可能不止一个。）
    choices:
      - text:
          en: nova-api
          zh-CN: nova-api
        correct: true
        explain:
          en: It keeps nothing between two requests. All its data is in the database.
          zh-CN: 它在两个请求之间什么也不保存，它知道的都在数据库里。
      - text:
          en: Three databases that do not know each other
          zh-CN: 三个互不相识的数据库
        explain:
          en: >-
            A row that was written to the first is missing in the second, and the next request goes to the second.
            Copies have to agree before they may be exchanged.
          zh-CN: 写进第一个的行，第二个里没有，而下一个请求偏偏去了第二个。副本要先一致，才可以互换。
      - text:
          en: Keystone, with the same keys on all three
          zh-CN: Keystone，三个节点上的密钥相同
        correct: true
        explain:
          en: >-
            With the same keys, each of the three can read a token that another one issued. With different keys it
            would be stateful behind your back.
          zh-CN: 密钥相同，任何一个都能读懂另一个签发的令牌。密钥不同，它就在不知不觉中变成有状态的了。
      - text:
          en: Three message brokers that do not know each other
          zh-CN: 三个互不相识的消息服务器
        explain:
          en: A message waits in the broker that took it. A client that listens at another one waits for ever.
          zh-CN: 消息在收下它的那个服务器里等着，在另一个服务器上收听的，永远也等不到。
      - text:
          en: Three memcached servers
          zh-CN: 三个 memcached 服务器
        explain:
          en: >-
            A key lives on one of them only, and a load balancer would ask the wrong one two times of three. The
            client has to know the whole list: that is the lab memcached.
          zh-CN: 一个键只在其中一台上，负载均衡有三分之二的机会问错。客户端必须知道完整的列表：这正是 memcached 实验的内容。
    points: 1

  - id: gap
    task: state
    kind: number
    question:
      en: >-
        An active/passive service is looked at every {{monitorSeconds}} seconds. Its start on another controller takes
        {{startSeconds}} seconds; everything else takes no time. It dies. For how many seconds is it away at worst?
      zh-CN: 一个主备服务每 {{monitorSeconds}} 秒检查一次，在另一个控制节点上启动需要 {{startSeconds}} 秒，其他环节不计时间。现在它宕机了，最坏的情况下中断多少秒？
    answer: monitorSeconds + startSeconds
    explain:
      en: At worst it dies right after a look, and nobody knows until the next one. Only then does the start begin.
      zh-CN: 最坏的情况，是刚检查完就宕机了，要到下一次检查才会发现，启动也从那时才开始。
    misconceptions:
      - answer: startSeconds
        explain:
          en: You left out that somebody has to notice. The outage begins at death, not at the alarm.
          zh-CN: 你漏掉了发现故障的时间。停机从宕机时开始，不是从告警时开始。
      - answer: monitorSeconds
        explain:
          en: That is when it is noticed. It is not back yet.
          zh-CN: 那是被发现的时刻，这时服务还没有回来。
      - answer: monitorSeconds / 2 + startSeconds
        explain:
          en: So it is on average. At worst a whole interval passes.
          zh-CN: 那是平均值。最坏要过整整一个间隔。
      - answer: 0
        explain:
          en: >-
            The second instance is passive: it waits, and serves nobody. Without a gap there is active/active only.
          zh-CN: 第二个实例是被动的，它在等待，不提供服务。没有空档的只有多活。
    points: 1

  - id: before-the-start
    task: state
    kind: choice
    question:
      en: >-
        A volume service that may run only once is active on controller1. controller1 falls silent. What has to be
        certain before it is started on controller2?
      zh-CN: 一个只能运行一份的卷服务在 controller1 上工作。controller1 失联了。在 controller2 上启动它之前，必须确定什么？
    choices:
      - text:
          en: That it does not run on controller1 any more
          zh-CN: 它在 controller1 上已经不再运行
        correct: true
        explain:
          en: Two of them on one back end destroy data. Silence is no proof; that is why there is fencing.
          zh-CN: 同一个后端上跑两份会毁坏数据。失联并不能证明什么，所以才需要隔离。
      - text:
          en: That controller1 does not answer a ping
          zh-CN: controller1 不响应 ping
        explain:
          en: >-
            You know that already: it is silent. A machine whose cable is cut answers no ping and goes on writing to
            its disks.
          zh-CN: 这你已经知道了：它失联了。网线被剪断的机器也不响应 ping，却照样在写它的磁盘。
      - text:
          en: That enough time has passed
          zh-CN: 已经过了足够长的时间
        explain:
          en: >-
            A machine that hangs may wake up after any time. Waiting makes two instances less likely, never
            impossible.
          zh-CN: 卡死的机器随时都可能恢复过来。等待只能让“同时有两份”变得少见，却不能排除。
      - text:
          en: Nothing; the one that is asked first serves
          zh-CN: 什么都不用；请求到了哪个，就由哪个提供服务
        explain:
          en: That is active/active. This service owns what it writes to, and does not share.
          zh-CN: 那是多活。这个服务独占它所写的东西，不与别人共享。
    points: 1

  - id: quorum-size
    task: quorum
    kind: number
    question:
      en: A cluster has {{clusterNodes}} nodes with one vote each. What is its quorum?
      zh-CN: 一个集群有 {{clusterNodes}} 个节点，每个一票。法定票数是多少？
    answer: floor(clusterNodes / 2) + 1
    explain:
      en: More than half of all configured votes, which is floor(n / 2) + 1.
      zh-CN: 超过全部配置票数的一半，即 floor(n / 2) + 1。
    misconceptions:
      - answer: floor(clusterNodes / 2)
        explain:
          en: So many could be on the other side as well, with one to spare. A majority is more than half.
          zh-CN: 另一边也可以有这么多，还多出一个。多数是超过一半。
      - answer: clusterNodes
        explain:
          en: >-
            If all were needed, the first failure would stop the cluster. It would be less available than one machine.
          zh-CN: 如果要求全部都在，坏一个集群就停了，可用性还不如一台机器。
      - answer: 2
        explain:
          en: Two is the quorum of three. Here two pairs could both believe that they are the cluster.
          zh-CN: 二是三个节点的法定票数。在这里，两对节点都可以自以为是集群。
      - answer: clusterNodes - 1
        explain:
          en: Then only one node might fail. A majority is enough, because two majorities cannot exist.
          zh-CN: 那样就只能坏一个节点。有多数就够了，因为不可能存在两个多数。
    points: 1

  - id: survivable
    task: quorum
    kind: number
    question:
      en: >-
        The same {{clusterNodes}} nodes. How many of them may fail at the same moment, at most, while the others still
        have quorum?
      zh-CN: 还是这 {{clusterNodes}} 个节点。最多可以有几个同时坏掉，而其余的仍达到法定票数？
    answer: clusterNodes - floor(clusterNodes / 2) - 1
    explain:
      en: The quorum has to stay; all the others may go.
      zh-CN: 法定票数那么多的节点必须留下，其余的都可以失去。
    misconceptions:
      - answer: floor(clusterNodes / 2) + 1
        explain:
          en: That is how many must stay.
          zh-CN: 那是必须留下的数目。
      - answer: clusterNodes - 1
        explain:
          en: >-
            The last one cannot know that the others are dead. It may just as well be cut off, while they go on
            without it; so it stops.
          zh-CN: 最后一个无法知道其他节点已经宕机。也可能只是它被切断，而其他节点正撇开它继续工作，所以它会停下。
      - answer: 1
        explain:
          en: That holds for three nodes. More nodes may lose more.
          zh-CN: 那是三个节点的情形。节点更多，可以失去的也更多。
    points: 1

  - id: needed
    task: quorum
    kind: number
    question:
      en: >-
        Your cluster shall go on when any {{survivedFailures}} nodes fail at once. How many nodes does it need at
        least?
      zh-CN: 你的集群要在任意 {{survivedFailures}} 个节点同时坏掉时仍能继续。至少需要多少个节点？
    answer: 2 * survivedFailures + 1
    explain:
      en: More nodes must stay than fail, at least one more. So it is always an odd number.
      zh-CN: 留下的要比坏掉的至少多一个，所以总是奇数。
    misconceptions:
      - answer: survivedFailures + 1
        explain:
          en: >-
            Then one is left, and it has no majority. That is enough for stateless servers behind a load balancer, but
            not for a cluster that has to decide.
          zh-CN: 那样只剩一个，没有多数。对无状态服务器前的负载均衡来说够了，对要做决定的一方来说不够。
      - answer: 2 * survivedFailures
        explain:
          en: Then half is left, and half is no majority.
          zh-CN: 那样剩下一半，而一半不是多数。
      - answer: 3 * survivedFailures + 1
        explain:
          en: So many are needed against nodes that lie. Ours are silent or honest; a simple majority does.
          zh-CN: 那是对付会撒谎的节点所需的数目。我们的节点要么没有应答，要么应答属实，简单多数就够了。
      - answer: 2 * survivedFailures + 2
        explain:
          en: That does it, too, but with one node that buys nothing. Asked was the least.
          zh-CN: 这样也行，但有一个节点是白花的。问的是最少。
    points: 1

  - id: side
    task: quorum
    kind: number
    question:
      en: >-
        The network breaks, and {{cutOff}} of your {{clusterNodes}} nodes are cut off from all the others. All
        machines are in good health. How many nodes go on serving?
      zh-CN: 网络断了，你的 {{clusterNodes}} 个节点中有 {{cutOff}} 个与其他节点都断开。所有机器都健康。有多少个节点继续提供服务？
    answer: clusterNodes - cutOff
    explain:
      en: >-
        The larger side has more than half of all votes and goes on. The smaller one stops although nothing is wrong
        with it: from inside it cannot tell who is cut off from whom.
      zh-CN: 大的一边超过全部票数的一半，继续工作。小的一边虽然没有任何毛病，也要停下：从内部看，它分不清是谁与谁断开。
    misconceptions:
      - answer: clusterNodes
        explain:
          en: That would be the split brain. Both sides would serve, each without the writes of the other.
          zh-CN: 那就是脑裂：两边都提供服务，各自缺少对方的写入。
      - answer: 0
        explain:
          en: One side has the majority, and knows it by counting. That side need not stop.
          zh-CN: 有一边拥有多数，数一数票就知道。那一边不需要停。
      - answer: cutOff
        explain:
          en: That is the minority.
          zh-CN: 那是少数派。
      - answer: floor(clusterNodes / 2) + 1
        explain:
          en: So many are needed. All nodes of the side that has enough go on.
          zh-CN: 那是所需的最少数目。达到这个数的一边，所有节点都继续工作。
    points: 1

  - id: halves
    task: quorum
    kind: number
    question:
      en: >-
        Another cluster has {{evenNodes}} nodes, and the cut goes right through the middle. How many nodes go on
        serving?
      zh-CN: 另一个集群有 {{evenNodes}} 个节点，恰好从正中间切开。有多少个节点继续提供服务？
    answer: 0
    explain:
      en: >-
        Neither half is more than half. This is why one node less is often better, and why even clusters get a further
        vote from outside.
      zh-CN: 哪一半都没有超过一半。所以少一个节点往往更好，也所以偶数个节点的集群常会从外面再加一票。
    misconceptions:
      - answer: evenNodes / 2
        explain:
          en: Which half? Each would have the same right to it. A rule that lets one half go on lets both.
          zh-CN: 哪一半？两边有同样的理由。让这一半继续的规则，也会让另一半继续。
      - answer: evenNodes
        explain:
          en: >-
            That is the split brain: two halves, two truths.
          zh-CN: 那就是脑裂：两半，两个真相。
      - answer: evenNodes / 2 + 1
        explain:
          en: That is the quorum, and neither side has so many.
          zh-CN: 那是法定票数，两边都没有这么多。
    points: 1

  - id: below-majority
    task: quorum
    kind: choice
    question:
      en: >-
        Seven nodes, and somebody set the quorum to 3, "so that we survive four failures". There is no fencing. The
        network splits them into three and four. What happens?
      zh-CN: 七个节点，有人把法定票数设成了 3，“这样四个宕机也撑得住”。没有隔离。网络把它们切成三个和四个。会发生什么？
    choices:
      - text:
          en: The four go on, because they are more
          zh-CN: 四个的一边继续，因为它们人多
        explain:
          en: >-
            They do. But nobody compares the sides: each only compares itself with the quorum, and three is enough for
            the three.
          zh-CN: 它们确实继续。但没有谁在比较两边：每一边只拿自己与法定票数比，而三个的一边也够了。
      - text:
          en: Both sides go on, with two of everything
          zh-CN: 两边都继续，什么都变成两份
        correct: true
        explain:
          en: >-
            Three is not less than three, four is not less than three. With fencing they would switch each other off
            instead.
          zh-CN: 三不小于三，四也不小于三。如果有隔离，它们则会互相关掉对方。
      - text:
          en: Neither side goes on
          zh-CN: 两边都停
        explain:
          en: With a quorum of 5 it would be so. A low number lets too many go on, a high one too few.
          zh-CN: 法定票数为 5 才会这样。设低了，继续的太多；设高了，继续的太少。
      - text:
          en: Whichever side was first, the other one sees it and stops
          zh-CN: 哪边先动手哪边继续，另一边看到后停下
        explain:
          en: >-
            It sees nothing: the network between them is what has failed.
          zh-CN: 它什么也看不到：坏掉的正是两边之间的网络。
    points: 1

  - id: three-ways
    task: quorum
    kind: choice
    question:
      en: >-
        Seven nodes, the quorum is 4. Two cables break, and three parts are left, of three, two and two nodes. Who
        serves?
      zh-CN: 七个节点，法定票数是 4。断了两根网线，变成三部分：三个、两个、两个节点。谁提供服务？
    choices:
      - text:
          en: The three, as the largest part
          zh-CN: 三个的那一部分，因为它最大
        explain:
          en: >-
            It does not know that it is the largest: the four others might be together. To be the largest is not
            enough; a majority is counted against all.
          zh-CN: 它不知道自己最大：另外四个说不定在一起。最大还不够，多数是与全体相比的。
      - text:
          en: Nobody
          zh-CN: 谁也不
        correct: true
        explain:
          en: >-
            No part has four. The service is away and the data are in one piece: that is the bargain.
          zh-CN: 没有哪一部分够四个。服务中断了，数据完好无损：这就是取舍。
      - text:
          en: All three parts, each for its own users
          zh-CN: 三部分都提供服务，各管各的用户
        explain:
          en: Then there would be three databases with three histories, and no way back to one.
          zh-CN: 那就有了三个数据库、三段历史，再也合不成一个。
      - text:
          en: The part in which the leader is
          zh-CN: 领导者所在的那一部分
        explain:
          en: >-
            A leader without a majority has to step down, because the others may have elected a new one. Leading
            follows from quorum, not the other way round.
          zh-CN: 没有多数的领导者必须退位，因为其他节点可能已经另选了一个。先有法定票数才有领导，不能反过来。
    points: 1

  - id: freeze
    task: minority
    kind: choice
    question:
      en: >-
        Three controllers, no fencing, `no-quorum-policy=freeze`. controller1 holds the virtual address, and its
        network to the other two is cut. Who has the address a minute later?
      zh-CN: 三个控制节点，没有隔离，`no-quorum-policy=freeze`。controller1 持有虚拟 IP，它与另外两个之间的网络断了。一分钟之后，地址在谁手里？
    choices:
      - text:
          en: Nobody, because everything is frozen
          zh-CN: 没有人，因为一切都冻结了
        explain:
          en: >-
            Only the side without quorum freezes, and to freeze is to keep what one has. The two others have quorum,
            and act.
          zh-CN: 冻结的只是票数不足的一方，而且冻结是指保持正在运行的资源。另外两个达到法定票数，会行动。
      - text:
          en: controller1 alone, because it goes on with what it runs
          zh-CN: 只有 controller1，因为它继续运行已有的东西
        explain:
          en: It does. But the others have a majority, count it for lost, and start the address for themselves.
          zh-CN: 它确实如此。但另外两个拥有多数，把它当作丢失，自己也启动了这个地址。
      - text:
          en: controller1 and one of the others
          zh-CN: controller1 和另外两个中的一个
        correct: true
        explain:
          en: When it was tried, the second holder was there after 10.5 seconds, and the first one never let go.
          zh-CN: 实测时，第二个持有者在 10.5 秒后出现，而第一个始终没有放手。
      - text:
          en: One of the others alone, because controller1 is in the minority and stops
          zh-CN: 只有另外两个中的一个，因为 controller1 是少数派，会停下
        explain:
          en: With `stop` it would. That policy is the default, and you have just seen why.
          zh-CN: 用 `stop` 才会这样。它是默认策略，原因你刚刚看到了。
    points: 1

  - id: stop-is-not-enough
    task: minority
    kind: choice
    question:
      en: >-
        `no-quorum-policy=stop` makes the minority let go by itself. Why does a cluster need fencing all the same?
      zh-CN: '`no-quorum-policy=stop` 会让少数派自己放手。为什么集群仍然需要隔离？'
    choices:
      - text:
          en: A machine that hangs stops nothing, and wakes up with all that it had
          zh-CN: 卡死的机器什么也不会停，恢复过来时，资源还都在它上面
        correct: true
        explain:
          en: >-
            A policy is carried out by the machine that it is about. Fencing is carried out by somebody else, on its
            power button.
          zh-CN: 策略要由当事的机器自己执行；隔离由其他节点执行，直接断它的电源。
      - text:
          en: Without fencing, the majority has no quorum
          zh-CN: 没有隔离，多数派就达不到法定票数
        explain:
          en: >-
            Quorum is a count of votes, and fencing casts none. The majority may act without it; it does not know on
            what.
          zh-CN: 法定票数是数票，隔离不投票。没有隔离，多数派也可以行动，只是不知道对方是什么状况。
      - text:
          en: Fencing repairs the machine, so that it comes back sooner
          zh-CN: 隔离会修复机器，让它更快回来
        explain:
          en: >-
            Often it comes back after the restart, and that is welcome. But the point is that it is off for a moment,
            for certain.
          zh-CN: 重启之后它往往会回来，这当然好。但重点在于：它确实关掉过。
      - text:
          en: It does not; fencing is for clusters without quorum
          zh-CN: 并不需要；隔离是给票数不足的集群用的
        explain:
          en: >-
            They answer two questions: quorum, who may act; fencing, whether the others have really stopped. Even with
            `stop`, two holders were seen for about a second.
          zh-CN: 它们回答两个不同的问题：法定票数回答谁可以行动，隔离回答对方是否真的停了。即使用 `stop`，也看到过约一秒的两个持有者。
    points: 1

  - id: silent-bmc
    task: minority
    kind: choice
    question:
      en: >-
        controller1, which holds the virtual address, is silent. The other two have quorum and want to fence it, but
        its BMC does not answer. What does the cluster do?
      zh-CN: 持有虚拟 IP 的 controller1 失联了。另外两个达到法定票数，要隔离它，但它的 BMC 没有回应。集群会怎么做？
    choices:
      - text:
          en: It starts the address elsewhere; a BMC that is away belongs to a machine that is away
          zh-CN: 在别处启动地址；BMC 都没了，机器肯定也没了
        explain:
          en: >-
            Or to a network that is. It is tempting, because it is so often true; and the one time that it is not,
            there are two holders.
          zh-CN: 也可能只是网络没了。这样想很诱人，因为它常常是对的；而不对的那一次，就会有两个持有者。
      - text:
          en: It tries again and again, and starts nothing of controller1's until it succeeds
          zh-CN: 一再尝试，成功之前不启动 controller1 上的任何东西
        correct: true
        explain:
          en: >-
            The service is away, the data are safe. That is the order in which highly available systems give things
            up.
          zh-CN: 服务中断了，数据是安全的。高可用系统正是按这个顺序取舍的。
      - text:
          en: It gives up fencing after some attempts, and goes on without
          zh-CN: 尝试几次后放弃隔离，不隔离就继续
        explain:
          en: Nothing has become more certain by the attempts. When it was tried, it waited until a person came.
          zh-CN: 尝试再多，也没有增加任何把握。实测时，它一直等到有人来处理。
      - text:
          en: It stops everything on the other two as well
          zh-CN: 把另外两个节点上的一切也停掉
        explain:
          en: They have quorum, and what runs there goes on. Only what may still be alive on controller1 has to wait.
          zh-CN: 它们达到法定票数，那里运行的资源继续运行。只有可能还在 controller1 上运行的资源需要等。
    points: 1

  - id: two-controllers
    task: one-controller
    kind: number
    question:
      en: >-
        There is money for a second controller, and the rule for quorum stays floor(n / 2) + 1. How many of the two
        controllers may fail while the rest goes on?
      zh-CN: 有钱买第二个控制节点了，法定票数的规则仍是 floor(n / 2) + 1。这两个控制节点里，可以坏掉几个而其余的继续？
    answer: 0
    explain:
      en: >-
        The quorum of two is two. You have twice as many parts that can fail, and each failure stops both: buy a
        third.
      zh-CN: 两个节点的法定票数是二。能出故障的部件多了一倍，而任何一个故障都会让两个都停下：请再买第三个。
    misconceptions:
      - answer: 1
        explain:
          en: >-
            One vote of two is half, and half is no majority. The one that is left cannot know whether the other one
            is dead or looks at it in the same way.
          zh-CN: 两票里的一票是一半，一半不是多数。剩下的那个无法知道，另一个是宕机了，还是也在这样判断自己。
      - answer: 2
        explain:
          en: Then nobody would be left to serve.
          zh-CN: 那样就没有节点提供服务了。
    points: 1

  - id: growing
    task: one-controller
    kind: choice
    question:
      en: >-
        One controller serves under a virtual address, with a database cluster of one. Two more shall join it. Which
        plan is the right one?
      zh-CN: 一个控制节点在虚拟 IP 之后提供服务，数据库是只有一个节点的集群。现在要再加两个。哪个方案是对的？
    choices:
      - text:
          en: Copy the files of the database to both, start all three, and put a load balancer in front
          zh-CN: 把数据库文件复制到两个新节点，三个都启动，前面放一个负载均衡
        explain:
          en: >-
            From the second write on, these are three databases with three contents. Equal at the start is not the
            same as joined.
          zh-CN: 从随后的写入开始，就是三个内容各不相同的数据库了。起点相同，不等于加入了集群。
      - text:
          en: Let the new ones join the cluster, which sends them its state; the clients keep the virtual address
          zh-CN: 让新节点加入集群，由集群把状态发给它们；客户端仍然使用虚拟 IP
        correct: true
        explain:
          en: >-
            Nobody has to be told, and at no moment is there a second database. That is what the cluster of one was
            for.
          zh-CN: 不必通知任何人，而且任何时刻都没有第二个数据库。一个节点的集群，用处就在这里。
      - text:
          en: Set up a new cluster on the two, and tell the users its address
          zh-CN: 在两个新节点上另建一个集群，把它的地址告诉用户
        explain:
          en: >-
            Its database is empty, its quorum needs both of them, and every client has to be changed. You would have
            moved house instead of building on.
          zh-CN: 它的数据库是空的，法定票数要求两个都在，每个客户端还都要修改。这不是扩建，而是搬家。
      - text:
          en: Add one now and be safe, and the other one some day
          zh-CN: 先加一个保平安，另一个以后再说
        explain:
          en: >-
            With two, each failure of either stops the cluster, and there are more parts to fail than before. Do not
            stop on the way.
          zh-CN: 两个节点时，任何一个出故障都会让集群停下，而能出故障的部件比以前更多。不要停在半路上。
    points: 1
