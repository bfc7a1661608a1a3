export const en = {
  names: {
    installed: 'Prometheus is installed',
    unknownMetrics: 'metrics in rules that Prometheus has never seen',
    hasHeartbeat: 'a loaded rule has the severity heartbeat',
    metrics: 'number of metrics',
    downTargets: 'targets that cannot be scraped',
    alertmanagers: 'Alertmanagers that Prometheus sends to',
    sendsToOne: 'Prometheus sends to only one Alertmanager',
    alertmanagerAnswers: 'Alertmanager answers',
    neverResolves: 'Alertmanager has no webhook that sends resolutions',
    notReloaded: 'files that were changed after the last reload',
    notLoaded: 'alerts that are in a file, but not loaded',
    ruleErrors: 'rules that Prometheus cannot evaluate',
    emptySelectors: 'selectors in rules that match nothing',
    alwaysInhibits: 'inhibit rules with the heartbeat as their source',
    exporterErrors: 'errors of exporters',
    onLoopback: 'exporters that listen only on 127.0.0.1',
    startErrors: 'monitoring services that cannot start',
    notifyErrors: 'errors when alerts are sent',
    disabled: 'monitoring services that do not start at boot',
    notJoined: 'Alertmanagers that this one cannot join',
    errors: 'errors of promtool and amtool'
  }
} as const
