apiVersion: v2
name: database
description: Tables of rows, served over HTTP
version: 0.1.0
