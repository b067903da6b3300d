title: A split vote, step by step
algorithm: raft
nodes: 4
interventions:
  - { at: 0ms, timeout_now: 1 }
  - { at: 0ms, timeout_now: 3 }
  - { at: 0ms, deliver: { from: 1, to: 2, nth: 1 } }
  - { at: 0ms, after_steps: 1, deliver: { from: 3, to: 4, nth: 1 } }
  - { at: 0ms, after_steps: 2, drop: { from: 1, to: 4, nth: 1 } }
