export default {
  version: 1,
  name: 'shop',
  allow: ['outside.example:80'],
  kubernetes: { path: 'chart.yaml', secrets: { database: { password: 'only-for-this-test' } } },
};
