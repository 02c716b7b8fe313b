<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.scheduleddb</groupId>
    <artifactId>scheduled-db</artifactId>
    <version>1.5.0</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>junit</artifactId>
  <name>Scheduled-DB :: junit</name>
  <description>A JUnit extension that runs Scheduled-DB in tests and moves its clock</description>

  <properties>
    <module.name>io.scheduleddb.junit</module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.scheduleddb</groupId>
      <artifactId>client</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>${maven.multiModuleProjectDirectory}</directory>
        <includes>
          <include>LICENSE</include>
        </includes>
        <targetPath>META-INF</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <!-- As in the client, users shouldn't need the annotations. -->
            <arg>-Xlint:-exports</arg>
          </compilerArgs>
        </configuration>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <compilerArgs combine.children="append">
                <arg>-Xdoclint:all,-missing</arg>
                <arg>-Xdoclint/package:io.scheduleddb.junit</arg>
              </compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Otherwise JUnit would be on both the module path and the class path. -->
          <useModulePath>false</useModulePath>
          <argLine>${test.jvm} ${test.common}</argLine>
        </configuration>
      </plugin>
      <!-- Produces the artifacts that are installed with the jar; see the parent POM. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <artifactId>maven-source-plugin</artifactId>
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
