/** Tells the mounts in which a container may keep data from those that only configure it, or show it its host. */

/** Devices and files of the kernel, sockets and locks, logs, scratch space, and the state of the container runtime. */
const OF_HOST =
  /^\/(dev|proc|sys|run|tmp|boot|(usr\/)?lib\/modules|var\/(run|log|tmp|lock|lib\/(docker(?!\/volumes)|containerd|kubelet)))(\/|$)|^\/$/

/** By its ending. A file of a database, such as `app.db` or `data.sqlite`, has none of these. */
const SETTINGS_FILE =
  /\.(sock|socket|pipe|conf|cnf|cfg|config|ya?ml|json|toml|xml|hcl|properties|ini|env|template|tmpl|pem|crt|cer|key|jks|p12|sh|sql|py|js|lua|vcl|html|txt|log)$|(^|\/)(Caddyfile|Corefile|\.env\.\w+|\.htpasswd)$/i

/** Folders of settings, static pages, scripts and certificates inside a container. */
const NOT_FOR_DATA = /^\/(etc|usr\/share\/nginx)(\/|$)|\/(docker-entrypoint[\w.-]*|conf\.d|certs?|ssl|tls)\/?$/

const REPLACEABLE = /\/(logs?|node_modules)\/?$/

/** Whether a persistent volume at this path of a container may hold its data. */
export const isDataTarget = (target: string): boolean =>
  !OF_HOST.test(target) && !SETTINGS_FILE.test(target) && !REPLACEABLE.test(target)

/** The same for a path of the host, which is also the usual way to hand settings to a container. */
export const isDataBind = (source: string, target: string): boolean =>
  isDataTarget(target) &&
  !NOT_FOR_DATA.test(target) &&
  !SETTINGS_FILE.test(source) &&
  !OF_HOST.test(source) &&
  !/^\/etc(\/|$)/.test(source)
