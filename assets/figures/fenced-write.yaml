title: Fenced write
about: A paused leader wakes up too late, and the database rejects its token.
algorithm: lease
nodes: [scheduler-a, scheduler-b]
names: { store: postgres, service: etcd }
first_leader: scheduler-a
store: { fencing: on }
work: { job: scheduler, pace: 1s, takes: 200ms }
script:
  - { when: leader, caption: "scheduler-a leads with fencing token 1." }
  - { when: at work after 1 writes, pause: scheduler-a, caption: "A long GC pause stops it just before a write." }
  - { when: elected, caption: "The lease expires. scheduler-b gets token 2." }
  - { at: 6s, resume: scheduler-a, caption: "scheduler-a resumes and sends its old write." }
  - { when: write rejected, caption: "postgres has seen token 2, so it rejects the write." }
figure:
  show: [roles, messages, store, tokens, service]
