/** Whether Node's code of an error is the alert with which Go answers a certificate that lacks an allowed name. */
export const isRefusalOfCertificate = (code: string | undefined): boolean =>
  code?.endsWith("_ALERT_BAD_CERTIFICATE") === true;
