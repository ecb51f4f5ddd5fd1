groups:
  - name: thumbnails
    rules:
      - alert: ThumbnailsDown
        expr: up{job="thumbnails"} == 0
        for: 2m
        labels: { severity: page }
        annotations: { summary: The thumbnail service is down. }
