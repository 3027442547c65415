# One image for each program: docker build --target producer-service (or consumer-service, relay-worker or node) .

# The JDK of this image builds the programs, and is what their Java is linked from.
FROM maven:3.10-eclipse-temurin-25 AS jdk


FROM jdk AS java
COPY build/jlink-options /
RUN "$JAVA_HOME/bin/jlink" @/jlink-options --output /java


FROM jdk AS build
WORKDIR /source
COPY . .
# The cache keeps Maven's downloads from one build to the next, whichever file changed; a layer of
# its own for the poms would keep them only until a pom changes. Tests and checks of the code
# are for `mvn verify` and `make analyse`, not again for here.
RUN --mount=type=cache,target=/root/.m2 \
    mvn -B -ntp -q -T1C package -Pimage -Dquick -am \
        -pl producer-service,consumer-service,relay-worker,node
# Libraries change seldom and our own jars often, so what all programs share is a layer of its own.
RUN set -eu; \
    rm -r */target/lib/org/sqlite/native/Mac; \
    mkdir -p /image/libraries; \
    cd relay-worker/target/lib; \
    for library in $(ls | grep -v -e ^event-contract -e ^service-); do \
      if [ -e "/source/producer-service/target/lib/$library" ] && \
         [ -e "/source/consumer-service/target/lib/$library" ]; then \
        mv "$library" /image/libraries/; \
        rm -r /source/*/target/lib/"$library"; \
      fi; \
    done; \
    cd /source; \
    for program in producer-service consumer-service relay-worker node; do \
      mkdir "/image/$program"; \
      mv $program/target/$program.jar $program/target/sbom.json $program/target/lib "/image/$program/"; \
    done


# Of Debian only what runs: the C library, and the shell that looks after a program's health. For the
# rest, of which much can do harm, nobody here has a use.
FROM debian:13-slim AS debian
RUN groupadd --gid 10001 inorder \
 && useradd --uid 10001 --gid inorder --no-create-home --shell /usr/sbin/nologin inorder
RUN set -eu; \
    mkdir -p /system/var/lib/dpkg/status.d; \
    for package in base-files bash libc6 libgcc-s1 libtinfo6; do \
      dpkg --listfiles $package | grep ^/ | grep -v /gconv/ | while read -r file; do \
        [ ! -e "$file" ] || echo "$file"; \
      done | tar --create --no-recursion --files-from=- | tar --extract --directory /system; \
      # For scanners, which look for packages here where there is no package manager.
      dpkg --status $package >/system/var/lib/dpkg/status.d/$package; \
    done; \
    cp /etc/passwd /etc/group /etc/nsswitch.conf /system/etc/; \
    # A volume that is mounted over this folder takes its owner and mode from it.
    install -d -o inorder -g inorder -m 0700 /system/var/lib/inorder


# What runs in it while an image is built borrows the tools of the stage above.
FROM scratch AS runtime
COPY --from=debian /system/ /
COPY --from=java /java/ /opt/java/
COPY --from=build /image/libraries/ /opt/inorder/lib/
COPY build/image/ LICENSE THIRD-PARTY.md /opt/inorder/
WORKDIR /var/lib/inorder
ENV PATH=/opt/java/bin:$PATH LANG=C.UTF-8 LOG_FORMAT=json
LABEL org.opencontainers.image.version=0.6.0-SNAPSHOT org.opencontainers.image.licenses=Apache-2.0


# Sends one event through all three programs, to list the classes that each image archives.
FROM runtime AS classes
COPY --from=build /image/producer-service/ /opt/inorder/
COPY --from=build /image/consumer-service/ /opt/inorder/
COPY --from=build /image/relay-worker/ /opt/inorder/
RUN --mount=type=tmpfs,target=/tmp --mount=from=debian,source=/usr,target=/usr \
    /opt/inorder/list-classes java /opt/inorder/producer-service.jar \
      /opt/inorder/consumer-service.jar /opt/inorder/relay-worker.jar


FROM runtime AS producer-service
COPY --from=build /image/producer-service/ /opt/inorder/
COPY --from=classes /opt/inorder/producer-service.classes /opt/inorder/
RUN --mount=type=tmpfs,target=/tmp --mount=from=debian,source=/usr,target=/usr \
    /opt/inorder/archive-classes java /opt/inorder/producer-service.jar /opt/inorder/classes.jsa
USER 10001:10001
# Not PRODUCER_DB, which would hide PRODUCER_DB_FILE and a mistyped variable.
ENV PRODUCER_HOST=0.0.0.0 PRODUCER_DB_DEFAULT=/var/lib/inorder/producer.db
EXPOSE 8081
ENTRYPOINT ["java", "@/opt/inorder/java-options", "-jar", "/opt/inorder/producer-service.jar"]
LABEL org.opencontainers.image.title="Inorder: producer service" \
      org.opencontainers.image.description="Commits a flow's state and its outbox event in one transaction"


FROM runtime AS consumer-service
COPY --from=build /image/consumer-service/ /opt/inorder/
COPY --from=classes /opt/inorder/consumer-service.classes /opt/inorder/
RUN --mount=type=tmpfs,target=/tmp --mount=from=debian,source=/usr,target=/usr \
    /opt/inorder/archive-classes java /opt/inorder/consumer-service.jar /opt/inorder/classes.jsa
USER 10001:10001
ENV CONSUMER_HOST=0.0.0.0 CONSUMER_DB_DEFAULT=/var/lib/inorder/consumer.db
EXPOSE 8082
ENTRYPOINT ["java", "@/opt/inorder/java-options", "-jar", "/opt/inorder/consumer-service.jar"]
LABEL org.opencontainers.image.title="Inorder: consumer service" \
      org.opencontainers.image.description="Stores events and applies them exactly once, in order per flow"


FROM runtime AS relay-worker
COPY --from=build /image/relay-worker/ /opt/inorder/
COPY --from=classes /opt/inorder/relay-worker.classes /opt/inorder/
RUN --mount=type=tmpfs,target=/tmp --mount=from=debian,source=/usr,target=/usr \
    /opt/inorder/archive-classes java /opt/inorder/relay-worker.jar /opt/inorder/classes.jsa
USER 10001:10001
ENV RELAY_HOST=0.0.0.0
EXPOSE 8083
ENTRYPOINT ["java", "@/opt/inorder/java-options", "-jar", "/opt/inorder/relay-worker.jar"]
LABEL org.opencontainers.image.title="Inorder: relay worker" \
      org.opencontainers.image.description="Forwards events from a producer service to a consumer service"


# Reads /var/lib/inorder/inorder.yaml, and keeps SQLite files in data/ beside it.
FROM runtime AS node
COPY --from=build /image/node/ /opt/inorder/
RUN --mount=type=tmpfs,target=/tmp --mount=from=debian,source=/usr,target=/usr \
    /opt/inorder/list-classes java /opt/inorder/node.jar \
 && /opt/inorder/archive-classes java /opt/inorder/node.jar /opt/inorder/classes.jsa
USER 10001:10001
ENV PRODUCER_HOST=0.0.0.0 CONSUMER_HOST=0.0.0.0 RELAY_HOST=0.0.0.0
EXPOSE 8081 8082 8083
ENTRYPOINT ["java", "@/opt/inorder/java-options", "-jar", "/opt/inorder/node.jar"]
LABEL org.opencontainers.image.title="Inorder: node" \
      org.opencontainers.image.description="One service's producer, consumer and console in one process"
