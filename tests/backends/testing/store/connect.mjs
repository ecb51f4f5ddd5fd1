export function connect({ host, ports }) {
  async function ask(path, method) {
    const response = await fetch(`http://${host}:${ports.http}/${path}`, { method });
    if (!response.ok) throw new Error(`status ${response.status}`);
    return response.text();
  }
  return {
    role: () => ask('ready').then(() => 'leader'),
    write: (key, value) => ask(`${key}/${value}`, 'PUT'),
    readAll: () => ask('entries').then(JSON.parse),
  };
}
