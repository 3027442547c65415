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
  <artifactId>inorder-node-bundle</artifactId>
  <name>Inorder: node bundle</name>
  <description>
    The node and its libraries in a folder of one jar, where an application's class loader does not find them.
    They are unpacked, because Spring Boot cannot read a jar in a jar in its own jar.
  </description>

  <properties>
    <bundle>${project.build.outputDirectory}/META-INF/inorder</bundle>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.inorder</groupId>
      <artifactId>node-api</artifactId>
    </dependency>
    <dependency>
      <!-- Optional, so that none of it reaches the application's class path. -->
      <groupId>dev.inorder</groupId>
      <artifactId>node</artifactId>
      <optional>true</optional>
      <exclusions>
        <!-- An application publishes with its own client. -->
        <exclusion>
          <groupId>org.apache.kafka</groupId>
          <artifactId>kafka-clients</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.bitbucket.b_c</groupId>
          <artifactId>jose4j</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>../..</directory>
        <includes>
          <include>LICENSE</include>
          <include>THIRD-PARTY.md</include>
        </includes>
        <targetPath>META-INF</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <!-- A class that was deleted from the node must not stay in the bundle. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <phase>initialize</phase>
            <goals>
              <goal>clean</goal>
            </goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${bundle}</directory>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <configuration>
          <includeScope>runtime</includeScope>
          <includeTypes>jar</includeTypes>
          <overWriteReleases>true</overWriteReleases>
          <overWriteSnapshots>true</overWriteSnapshots>
        </configuration>
        <executions>
          <execution>
            <id>libraries</id>
            <phase>none</phase>
          </execution>
          <execution>
            <id>native-library</id>
            <phase>none</phase>
          </execution>
          <execution>
            <id>classes</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>unpack-dependencies</goal>
            </goals>
            <configuration>
              <excludes>META-INF/*,META-INF/maven/**,META-INF/versions/**,META-INF/native-image/**,META-INF/services/java.sql.Driver,module-info.class,org/sqlite/native/**</excludes>
              <outputDirectory>${bundle}/node</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>licences</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>unpack-dependencies</goal>
            </goals>
            <configuration>
              <includes>META-INF/*LICENSE*,META-INF/*NOTICE*</includes>
              <useSubDirectoryPerArtifact>true</useSubDirectoryPerArtifact>
              <outputDirectory>${bundle}/licences</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
