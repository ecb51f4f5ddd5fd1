name: thumbnails
services:
  thumbnails:
    build: .
    ports: ["127.0.0.1:8080:8080"]
    cpus: 0.4
    mem_limit: 256m
