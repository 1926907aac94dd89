const version = '1.28.1';
const directory = `https://github.com/temporalio/temporal/releases/download/v${version}`;

/** Temporal's archive has its programs at the top. */
export const release = {
  version,
  url: `${directory}/temporal_${version}_linux_amd64.tar.gz`,
  checksums: `${directory}/checksums.txt`,
  strip: 0,
};
