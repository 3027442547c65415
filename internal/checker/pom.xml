<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.inorder</groupId>
    <artifactId>inorder</artifactId>
    <version>0.6.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>checker</artifactId>
  <name>Inorder: checker and backup</name>

  <dependencies>
    <dependency>
      <groupId>dev.inorder</groupId>
      <artifactId>event-contract</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.inorder</groupId>
      <artifactId>service-kit</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.inorder</groupId>
      <artifactId>storage</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.inorder</groupId>
      <artifactId>flow-types</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.inorder</groupId>
      <artifactId>producer-service</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.inorder</groupId>
      <artifactId>consumer-service</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
