# yaml-language-server: $schema=../../schemas/course.json
# A term of fourteen weeks, from Monday, 1 March 2027. Copy this folder, and change the dates and the time zone.
extends: built-in
id: ha-term
title: { en: High availability, zh-CN: 高可用 }
labs: [concepts, lab-tour, ntp, memcached, galera, rabbitmq, pacemaker, haproxy, power, keystone, volumes,
  monitoring, recovery, maintenance, capstone, takeover]
# `takeover` starts from the reference solution of `capstone`, so the course has to list both labs.
ungraded: [power, volumes, capstone]
drills: [stuck-messages, database-errors, address-gone, api-trouble, failed-logins, patch-night]

grading:
  timeZone: Europe/Berlin

  # Homework is open-book. Its points show that the work was done.
  challenges:
    points:
      { memcached.build: 20, galera.build: 20, rabbitmq.build: 20, pacemaker.build: 20, haproxy.build: 20,
        memcached.repair: 10, galera.repair: 10, rabbitmq.repair: 10, pacemaker.repair: 10, haproxy.repair: 10 }
  # These two checks have no points in the built-in course.
  points: { monitoring.logins: 3, monitoring.reserve: 3 }

  # The supervised exams show skill, so they have more than half of the points.
  exams:
    - id: midterm
      title: { en: Midterm, zh-CN: 期中考试 }
      challenges: [memcached.build, galera.build]
      opens: 2027-04-22 09:00
      closes: 2027-04-22 11:30
      minutes: 120
    - id: final
      title: { en: Final, zh-CN: 期末考试 }
      challenges: [galera.repair, rabbitmq.repair]
      opens: 2027-06-10 09:00
      closes: 2027-06-10 11:00
      minutes: 90
  weights: { midterm: 6, final: 7 }

  # Each lab opens one week before its own week. Challenges and drills open with the labs that they need.
  opens:
    { concepts: 2027-02-22, lab-tour: 2027-02-22, ntp: 2027-03-01, memcached: 2027-03-01, galera: 2027-03-08,
      rabbitmq: 2027-03-15, pacemaker: 2027-03-22, haproxy: 2027-04-05, power: 2027-04-12, keystone: 2027-04-19,
      volumes: 2027-04-26, monitoring: 2027-05-03, recovery: 2027-05-10, maintenance: 2027-05-17,
      capstone: 2027-05-24, takeover: 2027-05-24 }

  # The work of each week is due on its Sunday.
  late:
    perDay: 10
    most: 50
    due: 2027-03-07
    labs: {
      ntp: 2027-03-14, memcached: 2027-03-14,
      galera: 2027-03-21, memcached.build: 2027-03-21, memcached.repair: 2027-03-21,
      rabbitmq: 2027-03-28, galera.build: 2027-03-28, galera.repair: 2027-03-28,
      stuck-messages: 2027-04-04,
      pacemaker: 2027-04-11, rabbitmq.build: 2027-04-11, rabbitmq.repair: 2027-04-11,
      haproxy: 2027-04-18, pacemaker.build: 2027-04-18, pacemaker.repair: 2027-04-18,
      haproxy.build: 2027-04-25, haproxy.repair: 2027-04-25,
      keystone: 2027-05-02, database-errors: 2027-05-02,
      address-gone: 2027-05-09,
      monitoring: 2027-05-16, api-trouble: 2027-05-16,
      recovery: 2027-05-23, failed-logins: 2027-05-23,
      maintenance: 2027-05-30, patch-night: 2027-05-30,
      takeover: 2027-06-06 }
