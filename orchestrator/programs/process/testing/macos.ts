/** Makes a call that takes the machine for macOS until it returns, so that the code for macOS is tested on Linux, too. */
export function asOnMacOs<T>(call: () => T): T {
  const { platform } = process;
  Object.defineProperty(process, 'platform', { value: 'darwin' });
  try {
    return call();
  } finally {
    Object.defineProperty(process, 'platform', { value: platform });
  }
}
