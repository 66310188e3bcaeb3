FROM golang:1.26 AS build
WORKDIR /app/{{name}}
COPY . .
RUN ./run --prepare && mv "bin/{{name}}-Linux-$(uname -m)" bin/{{name}}

FROM scratch
WORKDIR /app
COPY --from=build /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/
# The program is what `run` only starts.
COPY --from=build /app/{{name}}/bin/{{name}} {{name}}/run
# The user that owns AION's folders on a device.
USER 10010:10010
ENTRYPOINT ["./{{name}}/run"]
