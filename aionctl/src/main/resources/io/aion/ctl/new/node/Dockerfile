FROM node:24-slim
WORKDIR /app
COPY . {{name}}/
RUN {{name}}/run --prepare
# The user that owns AION's folders on a device.
USER 10010:10010
ENTRYPOINT ["./{{name}}/run"]
