const REASONS: Readonly<Record<string, string>> = {
  ENOENT: 'no such file or directory',
  EACCES: 'permission denied',
  EPERM: 'operation not permitted',
  EBUSY: 'another program is using it',
  EISDIR: 'it is a directory',
  EINVAL: 'not a regular file',
  EFBIG: 'the file is too large',
  EINPUT: 'this command reads it',
  ENOTDIR: 'a part of the path is not a directory',
  ENOSPC: 'no space left on the device',
  EROFS: 'the file system is read-only',
  ENAMETOOLONG: 'the name is too long',
  ELOOP: 'too many symbolic links',
  EMFILE: 'too many open files',
}

/** A readable reason for an error of the operating system on a file; null for other errors. */
export function reasonOf(error: unknown): string | null {
  const code = error instanceof Error && 'code' in error ? String(error.code) : ''
  if (code === 'ERR_INVALID_ARG_VALUE') return 'not a valid path'
  return /^E[A-Z0-9]+$/.test(code) ? (REASONS[code] ?? code) : null
}
