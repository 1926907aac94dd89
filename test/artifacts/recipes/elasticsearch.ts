import type { Recipe } from '../recipe.ts';

/** The server with bin and config, but without a JDK and most modules. From Elasticsearch 7 on, it includes security. */
const minimalBuild = (product: 'elasticsearch' | 'opensearch', version: string, sha256: string): Recipe => ({
  from: 'maven file',
  file: `${product}-${version}.zip`,
  coordinates: `org.${product}.distribution.integ-test-zip:${product}:${version}:zip`,
  sha256,
});

export const searchBuilds = {
  'elasticsearch-6': minimalBuild(
    'elasticsearch',
    '6.8.23',
    'd0499f7103d10c16c4cb575a796a509578053f21130979eda5745968f28b9928',
  ),
  /** The full open-source distribution, with the analysers and the scripting that Wire needs. */
  'elasticsearch-oss': {
    from: 'maven file',
    file: 'elasticsearch-oss-6.8.23.zip',
    coordinates: 'org.elasticsearch.distribution.zip:elasticsearch-oss:6.8.23:zip',
    sha256: '891975e5f0d084868b05e170eefa4fb1af0b8d73a12cae437a4889d23db408f9',
  },
  'elasticsearch-7': minimalBuild(
    'elasticsearch',
    '7.17.29',
    '841ee00be1a72ba8e707b5a2fb55f23fe7a4184369b4585393238b1c903eedaf',
  ),
  'elasticsearch-8.13': minimalBuild(
    'elasticsearch',
    '8.13.4',
    '8f292f2261e977b95d91b4c765893a4f3dce10aa9a5c5e49f867caf0170d21ad',
  ),
  elasticsearch: minimalBuild(
    'elasticsearch',
    '8.19.21',
    '215d5f3dbf0609a149f6218a9e47b6ae2df34ebbff3c5754e35f15a5e5393c8a',
  ),
  'elasticsearch-9': minimalBuild(
    'elasticsearch',
    '9.1.5',
    '44d43090e4e17147500ed1601c1f5688ba9a4806c8111e2367f2953235335dd9',
  ),
  'elasticsearch-9.5': minimalBuild(
    'elasticsearch',
    '9.5.3',
    'bec49f3b8d00e75c8d1cec85c35298635ec9fbd3ae80ef5aeb6bc05abdb3db2d',
  ),
  opensearch: minimalBuild('opensearch', '2.19.6', '71d6d8b1c637f3faecda0752b184b1cc526fc6eaad59ec1408c6327bb00b9293'),
  'opensearch-3': minimalBuild(
    'opensearch',
    '3.2.0',
    '8c1fb97a5a6f74cac9a25199c0181caa09052e5f941b45f56ee028c32c9de17d',
  ),
} as const;
