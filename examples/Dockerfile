# Builds both Spring applications, with the repository's root as the context. See compose.yaml.
FROM maven:3.10-eclipse-temurin-25 AS build
WORKDIR /source
COPY . .
RUN --mount=type=cache,target=/root/.m2 \
    mvn -B -ntp -q install -Dquick -pl libraries/inorder-spring-boot-embedded,libraries/inorder-test -am \
 && mvn -B -ntp -q -f examples package -Dmaven.test.skip

FROM debian:13-slim AS runtime
COPY --from=build /opt/java/openjdk /opt/java
USER nobody
ENV SERVER_ADDRESS=0.0.0.0 SERVER_PORT=8080
HEALTHCHECK --start-period=3m --start-interval=1s CMD ["bash", "-c", "</dev/tcp/127.0.0.1/8080"]
ENTRYPOINT ["/opt/java/bin/java", "-XX:MaxRAMPercentage=50", "-jar", "/application.jar"]

FROM runtime AS order-service
COPY --from=build /source/target/examples/order-service/order-service.jar /application.jar

FROM runtime AS stock-service
COPY --from=build /source/target/examples/stock-service/stock-service.jar /application.jar
