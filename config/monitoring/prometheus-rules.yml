# For rule_files of Prometheus. docs/reference/metrics.md explains the metrics.
groups:
  - name: aion
    rules:
      - alert: AionDown
        expr: up{job=~".*aion.*"} == 0 or (up == 0 and on (job, instance) last_over_time(aion_troubles[7d]))
        for: 2m
        annotations:
          summary: "AION at {{ $labels.instance }} is not responding"
      # A deleted pod is no longer a target, so it has no `up` at all.
      - alert: AionHealthUnknown
        expr: count by (job) (last_over_time(aion_troubles[7d])) unless count by (job) (aion_troubles >= 0)
        for: 5m
        annotations:
          summary: "No AION of the job {{ $labels.job }} reports its health"
      - alert: AionTrouble
        expr: aion_trouble > 0
        for: 2m
        annotations:
          summary: "AION reports a health alert: {{ $labels.code }}{{ with $labels.subject }} {{ . }}{{ end }}. Run: aionctl get health"
      - alert: AionKanbanParked
        expr: aion_kanban_dead > 0 or aion_kanban_unrouted > 0
        for: 1m
        annotations:
          summary: "Failed or unrouted kanban are waiting to be resent or dropped. Run: aionctl dead list"
      - alert: AionKanbanLost
        expr: aion_kanban_lost > 0
        for: 1m
        annotations:
          summary: "Kanban were lost. To see where a flow stopped, run: aionctl trace FLOW"
      - alert: AionCacheFills
        expr: aion_cache_used_bytes > 0.9 * (aion_cache_limit_bytes > 0) and delta(aion_cache_endless[10m]) > 0
        for: 5m
        annotations:
          summary: "Microservices store keys without an expiry, and writes to the cache will soon fail"
      - alert: AionMicroserviceKeepsFailing
        expr: increase(aion_instance_restarts_total[10m]) > 3
        annotations:
          summary: "A microservice keeps failing. Run: aionctl describe service {{ $labels.service }}"
