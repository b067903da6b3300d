title: A crashed follower blocks Kafka's writes
algorithm: kafka
nodes: 3
settings: { preset: kraft, min_insync: 2 }
script:
  - { at: 10s, crash: 3 }
until: 30s
