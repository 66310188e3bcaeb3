# For `promtool test rules`, which `scripts/test prometheus` runs.
rule_files: [../../config/monitoring/prometheus-rules.yml]
tests:
  - name: a trouble fires while it lasts, and a short one does not
    interval: 1m
    input_series:
      - {series: 'aion_trouble{code="full", subject="cloud"}', values: 1x5 stale}
      - {series: 'aion_trouble{code="down", subject="camera"}', values: _ _ 1 1 stale}
    alert_rule_test:
      - alertname: AionTrouble
        eval_time: 3m
        exp_alerts:
          - exp_labels: {code: full, subject: cloud}
            exp_annotations: {summary: "AION reports a health alert: full cloud. Run: aionctl get health"}
      - {alertname: AionTrouble, eval_time: 7m}

  - name: a stopped AION fires under any job name, and other targets do not
    interval: 1m
    input_series:
      - {series: 'up{job="prj/aion", instance="a"}', values: 0x20}
      - {series: 'up{job="edge", instance="b"}', values: 1 0x20}
      - {series: 'aion_troubles{job="edge", instance="b"}', values: 0 stale}
      - {series: 'up{job="node", instance="c"}', values: 0x20}
    alert_rule_test:
      - alertname: AionDown
        eval_time: 15m
        exp_alerts:
          - {exp_labels: {job: prj/aion, instance: a}, exp_annotations: {summary: AION at a is not responding}}
          - {exp_labels: {job: edge, instance: b}, exp_annotations: {summary: AION at b is not responding}}

  - name: a deleted pod fires, and a replaced one does not
    interval: 1m
    input_series:
      - {series: 'aion_troubles{job="prj/aion", instance="a"}', values: 0 stale}
      - {series: 'aion_troubles{job="hall/aion", instance="b"}', values: 0 stale}
      - {series: 'aion_troubles{job="hall/aion", instance="c"}', values: _ _ 0x20}
    alert_rule_test:
      - alertname: AionHealthUnknown
        eval_time: 15m
        exp_alerts:
          - {exp_labels: {job: prj/aion}, exp_annotations: {summary: No AION of the job prj/aion reports its health}}
