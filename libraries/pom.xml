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
  <artifactId>libraries</artifactId>
  <packaging>pom</packaging>
  <name>Inorder: libraries</name>

  <modules>
    <module>inorder-client</module>
    <module>inorder-spring-boot-starter</module>
    <module>inorder-node-bundle</module>
    <module>inorder-spring-boot-embedded</module>
    <module>inorder-test</module>
  </modules>

  <properties>
    <spring-boot-4.version>4.2.1</spring-boot-4.version>
    <spring.version>7.1.1</spring.version>
    <!-- For its health classes, and for the tests that prove that the libraries run on it. -->
    <spring-boot-3.version>3.5.16</spring-boot-3.version>
  </properties>

  <profiles>
    <profile>
      <id>tests</id>
      <activation>
        <property>
          <name>!quick</name>
        </property>
      </activation>
      <modules>
        <!-- Merely listing them makes Maven download a Spring Boot BOM, so -Dquick does not. -->
        <module>tests</module>
      </modules>
    </profile>
    <profile>
      <id>javadoc</id>
      <activation>
        <property>
          <name>complete</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
            <version>3.5.0</version>
            <executions>
              <execution>
                <goals>
                  <goal>jar-no-fork</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.12.0</version>
            <executions>
              <execution>
                <phase>prepare-package</phase>
                <goals>
                  <goal>javadoc-no-fork</goal>
                </goals>
                <configuration>
                  <doclint>all,-missing</doclint>
                  <failOnWarnings>true</failOnWarnings>
                  <quiet>true</quiet>
                  <notimestamp>true</notimestamp>
                  <!-- Links to other modules would be looked up on the network. -->
                  <detectOfflineLinks>false</detectOfflineLinks>
                  <detectJavaApiLink>false</detectJavaApiLink>
                  <additionalJOptions>-J-XX:TieredStopAtLevel=1</additionalJOptions>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <!-- The Javadoc plugin's own jar would depend on the umask. -->
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <id>javadoc</id>
                <goals>
                  <goal>jar</goal>
                </goals>
                <configuration>
                  <classesDirectory>${project.build.directory}/reports/apidocs</classesDirectory>
                  <classifier>javadoc</classifier>
                  <excludes>
                    <exclude>**/fonts/**</exclude>
                  </excludes>
                  <skipIfEmpty>true</skipIfEmpty>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
