title: Writes on both sides of a partition
algorithm: raft
script:
  - { at: 2s, isolate: leader }
  - { at: 3s, request: x=1, to: leader }
  - { at: 4s, request: x=2, to: old_leader }
  - { at: 5s, heal: true }
until: 6s
