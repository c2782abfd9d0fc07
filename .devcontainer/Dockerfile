FROM debian:trixie-slim
RUN apt-get update \
  && apt-get install -y --no-install-recommends ca-certificates curl git openjdk-25-jdk-headless procps python3-venv \
  && rm -rf /var/lib/apt/lists/* \
  && useradd --create-home --shell /bin/bash student
ENV LANG=C.UTF-8
