<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.scheduleddb</groupId>
    <artifactId>scheduled-db</artifactId>
    <version>1.1.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>scheduled-db-monitoring</artifactId>
  <name>Scheduled-DB :: monitoring</name>
  <description>Test support for the configuration in k8s/base/monitoring; not shipped</description>

  <properties>
    <module.name>io.scheduleddb.monitoring</module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.scheduleddb</groupId>
      <artifactId>scheduled-db-testkit</artifactId>
    </dependency>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
    </dependency>
  </dependencies>
</project>
