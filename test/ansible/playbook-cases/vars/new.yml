port: 2
url: "http://localhost:{{ port }}"
