# For rule_files of Prometheus. docs/reference/metrics.md explains the metrics.
groups:
  - name: aion
    rules:
      - alert: AionKanbanParked
        expr: aion_kanban_dead > 0 or aion_kanban_unrouted > 0
        for: 1m
        annotations:
          summary: "Kanban wait for a decision. Run: aionctl dead list"
      - alert: AionKanbanLost
        expr: aion_kanban_lost > 0
        for: 1m
        annotations:
          summary: "Kanban should have arrived and are nowhere. aionctl trace FLOW shows where a flow ended"
      - alert: AionCacheFills
        expr: aion_cache_used_bytes > 0.9 * (aion_cache_limit_bytes > 0) and delta(aion_cache_endless[10m]) > 0
        for: 5m
        annotations:
          summary: "Microservices store keys without an expiry, and writes to the cache will soon fail"
      - alert: AionMicroserviceKeepsFailing
        expr: increase(aion_instance_restarts_total[10m]) > 3
        annotations:
          summary: "A microservice keeps failing. Run: aionctl describe service {{ $labels.service }}"
