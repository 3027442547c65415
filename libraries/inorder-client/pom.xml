<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.inorder</groupId>
    <artifactId>libraries</artifactId>
    <version>0.6.0-SNAPSHOT</version>
  </parent>
  <artifactId>inorder-client</artifactId>
  <name>Inorder: Java client</name>
  <description>Appends and handles events in your JDBC transactions, or over HTTP</description>

  <dependencies>
    <dependency>
      <groupId>dev.inorder</groupId>
      <artifactId>flow-rules</artifactId>
    </dependency>
    <dependency>
      <!-- JDBC has no API for notifications. The application brings its own driver. -->
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.datatype</groupId>
      <artifactId>jackson-datatype-jsr310</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <!-- No server, service, JDBC driver or YAML parser reaches an application. -->
            <id>allowed-dependencies</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <bannedDependencies>
                  <excludes>
                    <exclude>*</exclude>
                  </excludes>
                  <includes>
                    <include>*:*:*:*:test</include>
                    <include>*:*:*:*:provided</include>
                    <include>dev.inorder:event-contract</include>
                    <include>dev.inorder:flow-rules</include>
                    <include>com.ethlo.time:itu</include>
                    <include>com.fasterxml.jackson.core</include>
                    <include>com.google.re2j:re2j</include>
                    <include>com.networknt:json-schema-validator</include>
                    <include>org.jspecify:jspecify</include>
                    <include>org.slf4j:slf4j-api</include>
                  </includes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.github.siom79.japicmp</groupId>
        <artifactId>japicmp-maven-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
