<?xml version="1.0" encoding="UTF-8"?>
<!-- A user's project. The test replaces each comment below with the first XML example of that page. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>4.2.1</version>
    <relativePath/>
  </parent>
  <groupId>com.example</groupId>
  <artifactId>shop</artifactId>
  <version>1</version>

  <properties>
    <java.version>25</java.version>
  </properties>

  <!-- From docs/getting-started/installing.md -->

  <dependencies>
    <!-- From docs/sdks/spring.md -->
    <!-- From docs/sdks/testing.md -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-test</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-maven-plugin</artifactId>
        <configuration>
          <!-- Packages the development node, to test that it refuses to start there. -->
          <includeOptional>true</includeOptional>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
