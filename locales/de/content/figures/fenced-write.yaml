title: Fencing
about: Ein pausierter Leader wacht zu spät auf, und die Datenbank lehnt sein Token ab.
algorithm: lease
nodes: [scheduler-a, scheduler-b]
names: { store: postgres, service: etcd }
first_leader: scheduler-a
store: { fencing: on }
work: { job: scheduler, pace: 1s, takes: 200ms }
script:
  - { when: leader, caption: "scheduler-a ist Leader mit Fencing-Token 1." }
  - { when: at work after 1 writes, pause: scheduler-a, caption: "Eine lange GC-Pause stoppt ihn kurz vor dem Schreiben." }
  - { when: elected, caption: "Die Lease läuft ab. scheduler-b erhält Token 2." }
  - { at: 6s, resume: scheduler-a, caption: "scheduler-a läuft weiter und schreibt verspätet." }
  - { when: write rejected, caption: "postgres kennt schon Token 2 und lehnt den Zugriff ab." }
figure:
  show: [roles, messages, store, tokens, service]
