<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.scheduleddb</groupId>
    <artifactId>scheduled-db</artifactId>
    <version>1.0.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>scheduled-db-ratis</artifactId>
  <name>Scheduled-DB :: ratis</name>
  <description>Apache Ratis as one module: its jars share packages, so none of them can be a module alone</description>

  <properties>
    <module.name>org.apache.ratis</module.name>
    <!-- Not code of ours: what its jars need of each other is nobody's concern here. -->
    <mdep.analyze.skip>true</mdep.analyze.skip>
  </properties>

  <dependencies>
    <!-- provided: unpacked into this module, so that whoever requires it doesn't get the jars a second time. -->
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-server</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-grpc</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>unpack</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>unpack-dependencies</goal>
            </goals>
            <configuration>
              <includeGroupIds>org.apache.ratis</includeGroupIds>
              <outputDirectory>${project.build.outputDirectory}</outputDirectory>
              <!--
                Natives: NIO only. versions/** carries descriptors of guava and netty by mistake. services/** becomes
                `provides`. google/**, android/** and **/*.proto are sources of code generators. The rest is code that
                a node never reaches, as LinkedClassesIT checks.
              -->
              <excludes>
                META-INF/native/**,
                META-INF/native-image/**,
                META-INF/maven/**,
                META-INF/versions/**,
                META-INF/services/**,
                META-INF/proguard/**,
                META-INF/MANIFEST.MF,
                META-INF/DEPENDENCIES,
                META-INF/license/**,
                META-INF/LICENSE*,
                META-INF/NOTICE*,
                module-info.class,
                google/**,
                android/**,
                org/jspecify/**,
                **/*.proto,
                org/apache/ratis/thirdparty/com/codahale/**,
                org/apache/ratis/thirdparty/com/google/common/escape/**,
                org/apache/ratis/thirdparty/com/google/common/eventbus/**,
                org/apache/ratis/thirdparty/com/google/common/graph/**,
                org/apache/ratis/thirdparty/com/google/common/html/**,
                org/apache/ratis/thirdparty/com/google/common/reflect/**,
                org/apache/ratis/thirdparty/com/google/common/xml/**,
                org/apache/ratis/thirdparty/com/google/protobuf/compiler/**,
                org/apache/ratis/thirdparty/com/google/protobuf/util/**,
                org/apache/ratis/thirdparty/com/google/thirdparty/**,
                org/apache/ratis/thirdparty/io/netty/channel/embedded/**,
                org/apache/ratis/thirdparty/io/netty/channel/kqueue/**,
                org/apache/ratis/thirdparty/io/netty/channel/local/**,
                org/apache/ratis/thirdparty/io/netty/channel/oio/**,
                org/apache/ratis/thirdparty/io/netty/channel/pool/**,
                org/apache/ratis/thirdparty/io/netty/channel/socket/oio/**,
                org/apache/ratis/thirdparty/io/netty/handler/codec/bytes/**,
                org/apache/ratis/thirdparty/io/netty/handler/codec/compression/**,
                org/apache/ratis/thirdparty/io/netty/handler/codec/dns/**,
                org/apache/ratis/thirdparty/io/netty/handler/codec/http/cookie/**,
                org/apache/ratis/thirdparty/io/netty/handler/codec/http/cors/**,
                org/apache/ratis/thirdparty/io/netty/handler/codec/http/multipart/**,
                org/apache/ratis/thirdparty/io/netty/handler/codec/http/websocketx/**,
                org/apache/ratis/thirdparty/io/netty/handler/codec/json/**,
                org/apache/ratis/thirdparty/io/netty/handler/codec/marshalling/**,
                org/apache/ratis/thirdparty/io/netty/handler/codec/protobuf/**,
                org/apache/ratis/thirdparty/io/netty/handler/codec/rtsp/**,
                org/apache/ratis/thirdparty/io/netty/handler/codec/serialization/**,
                org/apache/ratis/thirdparty/io/netty/handler/codec/spdy/**,
                org/apache/ratis/thirdparty/io/netty/handler/codec/string/**,
                org/apache/ratis/thirdparty/io/netty/handler/codec/xml/**,
                org/apache/ratis/thirdparty/io/netty/handler/ipfilter/**,
                org/apache/ratis/thirdparty/io/netty/handler/pcap/**,
                org/apache/ratis/thirdparty/io/netty/handler/stream/**,
                org/apache/ratis/thirdparty/io/netty/handler/timeout/**,
                org/apache/ratis/thirdparty/io/netty/handler/traffic/**,
                org/apache/ratis/thirdparty/io/netty/resolver/dns/**,
                org/apache/ratis/thirdparty/io/netty/util/collection/Byte*,
                org/apache/ratis/thirdparty/io/netty/util/collection/Long*,
                org/apache/ratis/thirdparty/io/netty/util/collection/Short*,
                %regex[.*/protobuf/(Api|Enum|Field|FieldMask|Method|Mixin|Option|Type)(OrBuilder|Proto|[$].*)?[.]class],
                %regex[.*/protobuf/(Duration|Empty|SourceContext|Struct|Timestamp)(OrBuilder|Proto|[$].*)?[.]class],
                %regex[.*/protobuf/(Bool|Bytes|Double|Enum|Float)Value(OrBuilder|Proto|[$].*)?[.]class],
                %regex[.*/protobuf/(List|String|U?Int..)?Value(OrBuilder|Proto|[$].*)?[.]class],
                %regex[.*/protobuf/BinaryWriter.*],
                %regex[.*/common/collect/[A-Za-z]+Table.*],
                %regex[.*/common/collect/(HashBiMap|Linked(Hash|List)Multimap|TreeMultiset|TreeRangeMap).*],
                %regex[.*/common/util/concurrent/(Abstract(Scheduled)?Service|ClosingFuture|ServiceManager).*],
                org/apache/ratis/proto/netty/**,
                org/apache/ratis/test/**
              </excludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- Nothing of ours is compiled here but the descriptor. -->
          <compilerArgs combine.self="override"/>
          <annotationProcessorPaths combine.self="override"/>
          <showWarnings>false</showWarnings>
        </configuration>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <compilerArgs combine.self="override"/>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
