/** The part of the catalogue about connections with ssh. */
export const sshCodes = {
  E_SSH_MISSING: { title: "there is no ssh program on this machine", next: "install the OpenSSH client" },
  E_SSH_CONFIG: {
    title: "the ssh client refuses its own configuration",
    next: "correct what ssh names; `ssh -G HOST` shows the effective configuration",
  },
  E_SSH_NAME: {
    title: "a host name does not resolve",
    next: "correct `ssh.host` in the cluster file, or the name in your ssh config",
  },
  E_SSH_REFUSED: {
    title: "a host refuses SSH connections",
    next: "if the host is rebooting or limits the rate of logins, wait a minute; otherwise start sshd there, or correct `ssh.port`",
  },
  E_SSH_TIMEOUT: {
    title: "a host does not answer SSH connections",
    next: "check that the host is up and that no firewall drops the connection",
  },
  E_SSH_NO_ROUTE: { title: "there is no route to a host", next: "check the address and this machine's network" },
  E_SSH_NOT_SSH: {
    title: "the host's SSH port is served by something other than SSH",
    next: "correct `ssh.port`, or find out why sshd closes connections",
  },
  E_SSH_ALGORITHMS: {
    title: "this ssh client and a host have no algorithm in common",
    next: "update the older of the two; `ssh -v HOST` shows what each offers",
  },
  E_SSH_HOST_KEY_UNKNOWN: {
    title: "a host's key is not known",
    next: "compare the fingerprint with the host's own, then connect once with `ssh HOST` to record it",
  },
  E_SSH_HOST_KEY_CHANGED: {
    title: "a host's key is not the one that was recorded",
    next: "find out why; only if the host was really reinstalled, remove the old key with `ssh-keygen -R HOST`",
  },
  E_SSH_DENIED: {
    title: "a host accepts none of your keys",
    next: "correct `ssh.user` or `ssh.identity`, or add your public key on the host with `ssh-copy-id`",
  },
  E_SSH_KEY_UNUSABLE: {
    title: "ssh cannot use one of your private keys",
    next: "load an encrypted key with `ssh-add`; make its file readable by you alone with `chmod 600`",
  },
  E_SSH_PASSWORD_ONLY: {
    title: "a host wants a login password",
    next: "quorate logs in with keys only: add yours with `ssh-copy-id HOST`",
  },
};
