content_type_overrides:
  application/x-ndjson: text/plain
  application/x-tar: application/octet-stream
post_hooks: []
