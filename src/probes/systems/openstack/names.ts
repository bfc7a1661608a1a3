export interface Service {
  /** The project names the service's folders in `/etc` and `/var/log`, its user and its database. */
  readonly project: string
  /** The service's package and its unit both have this name. */
  readonly unit: string
  /** This section has the option `connection`. */
  readonly databaseSection: string
}

export const listFiles = ({ project }: Service): string =>
  `/etc/${project}/${project}.conf /etc/${project}/${project}.conf.d/*.conf`
