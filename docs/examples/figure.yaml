title: A fenced write
algorithm: lease
nodes: [scheduler-a, scheduler-b]
names: { store: postgres }
first_leader: scheduler-a
store: { fencing: on }   # the holder sends its lease number as a fencing token
work: { job: scheduler, pace: 1s }   # one job per second
script:
  - { when: elected, caption: "scheduler-a holds the lease and writes with token 1." }
  - { when: at work after 2 writes, pause: leader, caption: "It pauses just before it starts job 2." }
  - { when: elected, caption: "The lease expires, and {leader} takes over with token {term}." }
  - { when: at work after 4 writes, resume: scheduler-a, caption: "{old_leader} wakes up and sends its old write." }
  - { when: write rejected, caption: "postgres has seen token 2, so it rejects the write." }
figure:
  show: [roles, messages, store, tokens, service]
