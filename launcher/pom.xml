<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.inorder</groupId>
    <artifactId>inorder</artifactId>
    <version>0.6.0-SNAPSHOT</version>
  </parent>
  <artifactId>launcher</artifactId>
  <name>Inorder: launcher</name>

  <properties>
    <program>true</program>
    <program.main>dev.inorder.launcher.InorderCommand</program.main>
  </properties>

  <dependencies>
    <!-- First what every command needs: a class is looked for in one jar after the other. -->
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.inorder</groupId>
      <artifactId>event-contract</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.inorder</groupId>
      <artifactId>checker</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.inorder</groupId>
      <artifactId>flow-types</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.inorder</groupId>
      <artifactId>node-file</artifactId>
    </dependency>
    <!-- The test fixtures also need the driver. Without this entry, its place in the jar's class path would depend on -Dquick. -->
    <dependency>
      <groupId>org.xerial</groupId>
      <artifactId>sqlite-jdbc</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>launcher</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
