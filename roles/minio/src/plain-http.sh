#!/bin/sh
# Replaces `reconnections` of interruptions.sh for `tls: false`. It is a separate part so that clusters with TLS keep
# their program.

reconnections() {
  url=$(grep -os 'http://127\.0\.0\.1:[0-9]*' /etc/minio/mc/config.json | head -n 1)
  paste -d : /etc/minio/root-user /etc/minio/root-password | sed -e 's/[\\"]/\\&/g' -e 's/.*/user = "&"/' |
    curl -K - --silent --fail --max-time 10 --noproxy '*' --aws-sigv4 aws:amz:us-east-1:s3 \
      -H "x-amz-content-sha256: $EMPTY_SHA256" "$url/minio/admin/v3/metrics?n=1&types=256" |
    grep -o '"reconnectCount":[0-9]*' | sed -n '1s/.*://p' | grep . || echo unknown
}
