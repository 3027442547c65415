<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.inorder</groupId>
    <artifactId>libraries</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>inorder-spring-boot-embedded</artifactId>
  <name>Inorder: embedded node for Spring Boot</name>
  <description>Runs an Inorder node inside a Spring Boot application, on its PostgreSQL database</description>

  <dependencies>
    <dependency>
      <groupId>dev.inorder</groupId>
      <artifactId>inorder-spring-boot-starter</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.inorder</groupId>
      <artifactId>inorder-node-bundle</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <!-- For the application's own connections. The node has its own copy. -->
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <scope>runtime</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>com.github.siom79.japicmp</groupId>
        <artifactId>japicmp-maven-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
