<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.scheduleddb</groupId>
    <artifactId>scheduled-db</artifactId>
    <version>1.5.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>scheduled-db-dev</artifactId>
  <name>Scheduled-DB :: dev</name>
  <description>Lets the Spring Boot starter run a node of Scheduled-DB during development</description>

  <properties>
    <test.reads>${test.modules}</test.reads>
  </properties>

  <build>
    <resources>
      <resource>
        <directory>${maven.multiModuleProjectDirectory}</directory>
        <includes>
          <include>LICENSE</include>
        </includes>
        <targetPath>META-INF</targetPath>
      </resource>
      <resource>
        <!-- jlink/portable packs this file, and comes first in the profile. -->
        <directory>${maven.multiModuleProjectDirectory}/target</directory>
        <includes>
          <include>scheduled-db.jar</include>
        </includes>
        <targetPath>META-INF/scheduled-db-dev</targetPath>
      </resource>
    </resources>
    <plugins>
      <!-- Produces the artifacts that are installed with the jar; see the parent POM. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <artifactId>maven-source-plugin</artifactId>
        <configuration>
          <excludeResources>true</excludeResources>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId>
      </plugin>
      <plugin>
        <artifactId>maven-install-plugin</artifactId>
        <executions>
          <execution>
            <!-- Disabled because it would run before the other install-phase plugins, which produce the artifacts. -->
            <id>default-install</id>
            <phase>none</phase>
          </execution>
          <execution>
            <id>install-all</id>
            <phase>install</phase>
            <goals>
              <goal>install</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
