port: 3
