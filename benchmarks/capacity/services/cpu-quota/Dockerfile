FROM scratch
COPY bin/thumbnails /thumbnails
USER 65534
EXPOSE 8080
ENTRYPOINT ["/thumbnails"]
