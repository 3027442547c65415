version: 2
updates:
  - package-ecosystem: maven
    directories: [/, /examples]
    schedule:
      interval: weekly
    groups:
      minor-and-patch:
        update-types: [minor, patch]
    ignore:
      # Jars of newer versions are not reproducible; see pom.xml.
      - dependency-name: org.apache.maven.plugins:maven-jar-plugin
  - package-ecosystem: docker
    directories: [/, /examples, /examples/payment-service]
    schedule:
      interval: weekly
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly
  - package-ecosystem: npm
    directories: [/build/lint, /libraries/typescript, /libraries/typescript/test, /examples/agent, /examples/drizzle, /examples/payment-service]
    schedule:
      interval: monthly
