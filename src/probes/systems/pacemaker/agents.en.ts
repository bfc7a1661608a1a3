export const en = {
  names: {
    missingUnits: 'units of resources that are missing or masked',
    missingResourceAgents: 'resource agents that are not installed',
    missingFenceAgents: 'fence agents that are not installed'
  }
} as const
