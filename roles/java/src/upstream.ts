import { architectureOf, type Host, type Published, refuse } from '@rolecall/roles';

/** Returns the addresses of Eclipse Temurin's JRE, for a release such as `17.0.17+10` or `8u472-b08`. */
export function temurin(version: string, host: Host): Published {
  const [, major] = /^(\d+)(?:[.\d]*\+\d+|u\d+-b\d+)$/.exec(version) ?? [];
  if (major === undefined)
    refuse(
      `cannot find Java ${version}: use the full name of a release from adoptium.net, such as 17.0.17+10 or 8u472-b08`,
    );
  const tag = major === '8' ? `jdk${version}` : `jdk-${encodeURIComponent(version)}`;
  const architecture = architectureOf(host, { amd64: 'x64', arm64: 'aarch64' });
  const file = `OpenJDK${major}U-jre_${architecture}_linux_hotspot_${version.replace('+', '_').replace('-', '')}.tar.gz`;
  const url = `https://github.com/adoptium/temurin${major}-binaries/releases/download/${tag}/${file}`;
  return { url, checksums: `${url}.sha256.txt` };
}
