apiVersion: v2
name: shop
description: A shop that takes orders, and its database
version: 0.3.0
appVersion: 1.4.0
dependencies:
  - name: database
    version: 0.1.0
    condition: database.enabled
