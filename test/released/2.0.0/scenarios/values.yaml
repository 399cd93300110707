# All that begins with `private` is made up, and the pager needs none of it.
grafana:
  adminPassword: private-fake-password
additionalPrometheusRulesMap:
  shop:
    groups:
      - name: shop
        rules:
          - record: shop:errors:ratio5m
            expr: sum(rate(requests_total{code=~"5.."}[5m])) / sum(rate(requests_total[5m]))
          - alert: ShopFails
            expr: shop:errors:ratio5m > 0.05
            for: 2m
            labels: { severity: page, routing_key: private-fake-key }
            annotations: { runbook: "https://wiki.example.com/?token=private-fake-token" }
          - alert: CertificateExpires
            expr: probe_ssl_earliest_cert_expiry{instance="private-fake-host"} < 86400
            labels: { severity: ticket }
