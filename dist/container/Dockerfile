# The command line of Understudy in a container. From the project folder:
#   ./mvnw -Pdist package -DskipTests
#   docker build -t understudy -f dist/container/Dockerfile dist/target
FROM eclipse-temurin:25-jdk
# The readiness probe of kubernetes.yaml runs curl.
RUN apt-get update && apt-get install -y --no-install-recommends curl && rm -rf /var/lib/apt/lists/*
ADD understudy-*.tar.gz /opt/
RUN mv /opt/understudy-* /opt/understudy && mkdir /data && chown 1000:1000 /data
USER 1000:1000
WORKDIR /opt/understudy
VOLUME /data
ENTRYPOINT ["./lab"]
