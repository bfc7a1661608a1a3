export const en = {
  names: {
    installed: 'Prometheus is installed',
    failed: 'the unit of Prometheus has failed',
    unknownMetrics: 'metrics in rules that Prometheus has never seen',
    hasHeartbeat: 'a loaded rule has the severity heartbeat',
    metrics: 'number of metrics',
    downTargets: 'targets that cannot be scraped',
    alertmanagers: 'Alertmanagers that Prometheus sends to',
    sendsToOne: 'Prometheus sends to only one Alertmanager (this lab asks for two)',
    alertmanagerAnswers: 'Alertmanager answers',
    neverResolves: 'Alertmanager has no webhook that sends resolutions',
    errors: 'errors of promtool and amtool'
  }
} as const
